// A value that the model does not compute for a design must not be published as 0.
import { expect, test } from 'vitest';
import { loadBuiltInScenario, runTimedActions } from '#authoring';
import { planOf, runTry } from '#model';
import { parseParameter } from '#model/schema';
import { checkExpectations, measureRun, outcomeOf, type RunMetricName } from '#presentation';
import { articleSource, problemsForArticle } from './support/content.ts';

const problemsFor = (text: string): string[] => problemsForArticle(articleSource(text));
const problemsOfReading = (of: string, scenario: string): string[] =>
  problemsFor(`It is <Reading of="${of}" scenario="${scenario}" />.`);

const dag = planOf(loadBuiltInScenario('dag'));
const LOSE_LOGS = ['0s power-off MBX3', '5m fail DB4.MBX1', '10m accept-loss DB4.MBX2'];
const group = planOf(loadBuiltInScenario('ag-three-replicas'));
const LOSE_COMMITS = [
  '0s stop-service SQL3.sql',
  '5m power-off SQL1',
  '5m power-off SQL2',
  '6m start-service SQL3.sql',
  '10m force-quorum SQL3',
  '11m force-failover SQL3.sql',
];

test.each([
  ['messages-lost', 'ag-two-replicas', 'commits-lost'],
  ['messages-waiting', 'dag', 'logs-lost'],
  ['services', 'dag', 'outage'],
  ['logs-lost', 'ag-two-replicas', 'commits-at-risk'],
  ['commits-lost', 'ccr', 'messages-lost'],
  ['copy-queue', 'scc-two-nodes', 'arbitration'],
  ['regroup', 'one-server', 'recovery'],
])('%s does not apply to %s, and the error offers %s', (wrong, scenario, right) => {
  expect(problemsOfReading(wrong, scenario)).toEqual([expect.stringContaining(right)]);
  expect(problemsOfReading(right, scenario)).toEqual([]);
});

test('an unknown reading gets only suggestions that apply', () => {
  const [problem] = problemsOfReading('orders-lost', 'ag-two-replicas');
  expect(problem).toContain('commits-lost');
  expect(problem).not.toMatch(/messages-|logs-|edits-|mail-/);
});

test('the commit readings agree with the data loss of the run', () => {
  const run = runTimedActions(group, LOSE_COMMITS);
  const read = (metric: RunMetricName, at?: string): number =>
    Number(measureRun(run, { metric, at })?.text.replaceAll(',', ''));
  const { commits } = outcomeOf(run.execution).dataLost;
  expect(commits).toBeGreaterThan(0);
  expect(read('commits-lost')).toBe(commits);
  expect(read('commits-at-risk', '9m')).toBe(commits);
});

test('the log readings cover all the databases of a DAG', () => {
  const run = runTimedActions(dag, LOSE_LOGS);
  const read = (metric: RunMetricName, at?: string) => measureRun(run, { metric, at })?.text;
  expect([read('copy-queue', '0s'), read('replay-queue', '0s')]).toEqual(['8', '0']);
  expect([read('logs-lost', '9m'), read('logs-lost')]).toEqual(['0', '8']);
  const lagged = runTimedActions(planOf(loadBuiltInScenario('dag-late')), ['0s fail share']);
  expect(measureRun(lagged, { metric: 'replay-queue', at: '0s' })?.text).not.toBe('0');
});

test.each([
  ['a DAG that loses logs', dag, LOSE_LOGS, false],
  ['a DAG that loses nothing', dag, ['0s fail DB1.MBX1'], true],
  ['an availability group that loses commits', group, LOSE_COMMITS, false],
  ['an availability group that loses nothing', group, ['0s power-off SQL1'], true],
])('"messagesLost: 0" checks the data of %s', (_, plan, actions, holds) => {
  const script = { id: 'a', label: 'A', do: actions, expect: [{ messagesLost: 0 }] };
  expect(checkExpectations(runTry(plan, script), script)).toMatchObject([{ holds }]);
});

test.each([
  ['SameSubnetThreshold', 'missedHeartbeatsUntilNodeDown'],
  ['FailoverPeriod', 'groupFailoverPeriod'],
  ['QuorumArbitrationTimeMax', 'arbitrationTimeMax'],
  ['SESSION_TIMEOUT', 'sessionTimeout'],
  ['MaxDumpsterTime', 'dumpsterTime'],
])('the product’s name %s suggests %s, in an article and in a scenario', (given, meant) => {
  expect(problemsFor(`It is <Parameter of="${given}" />.`)).toEqual([
    expect.stringContaining(`"${meant}"`),
  ]);
  expect(() => parseParameter(given, 1)).toThrow(`"${meant}"`);
});
