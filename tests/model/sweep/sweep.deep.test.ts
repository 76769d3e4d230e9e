import { expect, test } from 'vitest';
import { sweep } from './sweep.ts';

const RUNS = 20_000;
const BATCH_SIZE = 1_000;

const batches = Array.from({ length: RUNS / BATCH_SIZE }, (_, index) => index * BATCH_SIZE);

test.each(batches)(
  'the runs from number %i keep every invariant, and every node rejoins after the repairs',
  (first) => {
    expect(sweep(first, BATCH_SIZE)).toEqual([]);
  },
);
