import { expect, test } from 'vitest';
import { printBuildSteps } from '../../src/cli/start/build-steps.ts';

function outputOfBuild(isTTY: boolean): string {
  let output = '';
  const print = printBuildSteps({ isTTY, write: (text) => Boolean((output += String(text))) });
  print({ step: 'scripts' });
  for (const done of [0, 1, 2]) print({ step: 'pages', done, total: 3 });
  print({ step: 'search' });
  return output;
}

test('without a terminal, each step of the build is one plain line', () => {
  const lines = outputOfBuild(false).trimEnd().split('\n');
  expect(lines.map((line) => line.slice(0, 5))).toEqual(['[1/4]', '[2/4]', '[3/4]', '[4/4]']);
  expect(lines.join('')).toMatch(/^[ -~]+$/);
});

test('a terminal also shows how many pages have been written', () => {
  expect(outputOfBuild(true).match(/\d of 3/g)).toEqual(['1 of 3', '2 of 3', '3 of 3']);
});
