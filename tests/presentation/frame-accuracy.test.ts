// Checks that a frame shows the facts that the articles state beside it.
import { expect, test } from 'vitest';
import { parseDuration } from '#model';
import type { Frame } from '#presentation';
import { startOf } from './support/playthrough.ts';

function frameAfter(when: string, ...script: Parameters<typeof startOf>): Frame {
  const { run, at } = startOf(...script);
  return run.frameAt(at + parseDuration(when));
}

test('the panel and the disk give the same percentage for a reseed', () => {
  const frame = frameAfter('14m', 'lcr', '0s suspend-copy SG1', '0s seed-copy SG1');
  expect(JSON.stringify(frame).match(/(?<=seeding:? )\d+%/gi)).toEqual(['46%', '46%']);
});
