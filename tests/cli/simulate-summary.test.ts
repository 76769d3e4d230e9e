import { expect, test } from 'vitest';
import { runSimulate } from './support/simulate.ts';

const CLUSTER = 'src/scenarios/scc-two-nodes.yaml';

const summaryOf = (options: string): string[] =>
  runSimulate(`${CLUSTER} --summary ${options}`).output.split('\n');

test('--summary prints only the key moments and the result', () => {
  expect(summaryOf('')).toEqual([
    expect.stringMatching(/^0:00 +NODE1 /),
    expect.stringMatching(/^0:07 +NODE2 declares NODE1 down$/),
    expect.stringMatching(/^0:20 +NODE2 takes over/),
    expect.stringMatching(/^0:45 +Mail is back/),
    expect.stringMatching(/^Result +Mail is back\. Downtime: 45\ss\./),
  ]);
});

test('--summary stops at --until, and explains a stop before the first action', () => {
  expect(summaryOf('--until +10s').slice(2)).toEqual(['Result  Mail is not back yet.']);
  expect(summaryOf('--until 10s')[0]).toContain('no actions ran');
});

test('--summary lists a refused action with its reason', () => {
  expect(summaryOf('--do "1m power-on NODE1"')).toEqual([
    '0:00    Not allowed: power-on NODE1. NODE1 is already on.',
    'Result  No events occurred.',
  ]);
});

test('--summary still reports a failed expectation', () => {
  const { code, errorOutput } = runSimulate(`${CLUSTER} --summary --set recoveryDurationPerLog=5s`);
  expect(code).toBe(1);
  expect(errorOutput).toContain('expected an outage of at most');
});

test.each([
  ['--json', ''],
  ['--at', '+10s'],
])('--summary cannot be combined with %s', (option, value) => {
  expect(runSimulate(`${CLUSTER} --summary ${option} ${value}`)).toEqual({
    code: 2,
    output: '',
    errorOutput: `--summary cannot be combined with ${option}; remove one of these options`,
  });
});
