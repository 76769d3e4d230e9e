import { expect, test } from 'vitest';
import { sweep } from './sweep.ts';

test('in 300 runs with two or three faults, all invariants hold, every node rejoins after the repairs and nothing stays pending', () => {
  expect(sweep(0, 300)).toEqual([]);
});

test('an owner that gives up the quorum disk, and is then reconnected, breaks no invariant', () => {
  expect(sweep(5_397, 1)).toEqual([]);
});
