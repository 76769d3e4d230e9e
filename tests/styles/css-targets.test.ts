import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { cssTargets } from '#styles/css-targets.ts';

const targetsOf = ([chrome, firefox, safari]: readonly number[]): string[] => [
  `chrome${chrome}`,
  `edge${chrome}`,
  `firefox${firefox}`,
  `safari${safari}`,
  `ios${safari}`,
];

test('the CSS targets are the browsers that the README states', () => {
  const statement = /Chrome or Edge (\d+), Firefox (\d+) or Safari (\d+(?:\.\d+)?)/;
  const [, ...versions] = statement.exec(readFileSync('README.md', 'utf8')) ?? [];
  expect(cssTargets).toEqual(targetsOf(versions.map(Number)));
});

test('the CSS targets are the first versions with every feature in the browser support table', () => {
  const guide = readFileSync('docs/code/architecture.md', 'utf8').replaceAll('*', '');
  const rows = [...guide.matchAll(/\| ([\d.]+) +\| ([\d.]+) +\| ([\d.]+) +\|$/gm)];
  const versions = [1, 2, 3].map((column) => Math.max(...rows.map((row) => Number(row[column]))));
  expect(cssTargets).toEqual(targetsOf(versions));
});
