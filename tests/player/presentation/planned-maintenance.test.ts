// Tests the narration and diagram of planned maintenance.
import { expect, test } from 'vitest';
import { loadScenario } from '#authoring';
import { actionsOfScriptedRun, planOf } from '#model';
import { describeResultBriefly, narrateRun, type NarratedRun } from '#presentation';

const plan = planOf(loadScenario('ag-three-replicas'));
const runWith = (...timedActions: readonly string[]): NarratedRun =>
  narrateRun({ plan, actions: actionsOfScriptedRun(plan, { do: timedActions }) });

test('a paused node is shown as paused and named as the reason for no failover', () => {
  const run = runWith('0s pause-node SQL2', '1m power-off SQL1');
  const { captions } = run.timeline;
  expect(captions.at(-1)?.why).toMatch(/^SQL2 is paused\./);
  expect(run.frameAt(run.end).nodes.map(({ isPaused }) => isPaused)).toEqual([false, true, false]);
  const states = run.frameAt(run.end).replicas?.replicas.map(({ state }) => state);
  expect(states, 'a resolving replica is not drawn as healthy').toEqual([
    'unresponsive',
    'resolving',
    'resolving',
  ]);
  expect(describeResultBriefly(run)).toBe('no automatic recovery');
});

test.each([
  ['without an outage', ['0s shut-down SQL2']],
  ['without an outage, while the server stays on', ['0s stop-cluster-service SQL2']],
  ['after an outage', ['0s move AG1 SQL2', '1m shut-down SQL3']],
])('a cleanly closed session is not shown as an expired timeout %s', (_, actions) => {
  const run = runWith(...actions);
  const session = run.frameAt(run.end).replicas?.timeouts.find(({ id }) => id === 'session');
  expect(session).toMatchObject({
    state: 'idle',
    statusText: `closed by ${actions.at(-1)?.slice(-4)}`,
  });
});

test('a session that times out without an outage is shown as expired', () => {
  const run = runWith('0s power-off SQL3');
  const session = run.frameAt(run.end).replicas?.timeouts.find(({ id }) => id === 'session');
  expect(session).toMatchObject({ state: 'expired', statusText: 'expired' });
});

test('the run summary says whether a group failed over, failed back or stayed on its node', () => {
  const failOver = '0s fail-over SQL2.sql';
  expect(describeResultBriefly(runWith(failOver))).toMatch(/; fails over to SQL2$/);
  expect(describeResultBriefly(runWith(failOver, '5m fail-over SQL1.sql'))).toMatch(
    /; fails over, then returns to SQL1$/,
  );
  expect(describeResultBriefly(runWith('0s restart SQL2'))).toMatch(/; SQL1 stays primary$/);
});

test('a disabled cluster service stays stopped after a restart until it is started manually', () => {
  const disableAndRestart = ['0s stop-cluster-service SQL2 disabled', '1m restart SQL2'];
  const run = runWith(...disableAndRestart);
  const hasRejoined = ({ execution }: NarratedRun): boolean =>
    execution.occurrences.some(({ kind }) => kind === 'node-joined');
  expect(hasRejoined(run)).toBe(false);
  expect(hasRejoined(runWith('0s stop-cluster-service SQL2', '1m restart SQL2'))).toBe(true);
  expect(
    hasRejoined(runWith(...disableAndRestart, '5m start-cluster-service SQL2', '6m restart SQL2')),
  ).toBe(true);
});
