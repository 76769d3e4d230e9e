import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { checkScenario } from '#model/schema';

const ccrYaml = readFileSync(new URL('../../../src/scenarios/ccr.yaml', import.meta.url), 'utf8');
const problemsWith = (from: string, to: string): readonly string[] =>
  checkScenario('x', parse(ccrYaml.replace(from, to))).problems.map(({ message }) => message);

test.each([
  [
    'server: NODE2',
    'server: NODE1',
    'NODE1 holds the active copy; put the passive copy on the other node, NODE2',
  ],
  [
    'server: NODE2',
    'server: NODE9',
    'there is no node "NODE9"; did you mean "NODE1"? (valid values: NODE1, NODE2)',
  ],
  [
    'disks: [E-2, L-2]',
    'disks: [E, L-2]',
    'disk E of the passive copy must be accessible only to NODE2; put it in an array with "node: NODE2"',
  ],
  [
    'messagePeriod: 3.75s',
    'autoDatabaseMountDial: 5',
    'autoDatabaseMountDial cannot be 5; use one of these values: 0, 3, 6, 12',
  ],
])('a CCR scenario is rejected if "%s" is replaced with "%s"', (from, to, message) => {
  expect(problemsWith(from, from)).toEqual([]);
  expect(problemsWith(from, to)).toContain(message);
});
