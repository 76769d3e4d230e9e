import { expect, test } from 'vitest';
import { loadScenario } from '#authoring';
import { actionsOfScriptedRun, execute, parseDuration, planOf } from '#model';
import { NarratedRun, narrateRun, runCostsAt, type RunCosts } from '#presentation';

/** Returns the costs of a scripted run or a list of actions, at a time or at the end of the run. */
function costsOf(scenario: string, actions: string | readonly string[], after?: string): RunCosts {
  const plan = planOf(loadScenario(scenario));
  const scripted = plan.scenario.tries.find(({ id }) => id === actions) ?? { do: [actions].flat() };
  const run = narrateRun({ plan, actions: actionsOfScriptedRun(plan, scripted) });
  const at = after ? (run.firstActionAt ?? plan.scenario.start) + parseDuration(after) : run.end;
  return runCostsAt(run, run.frameAt(at));
}

test('lost messages come before other lost changes', () => {
  expect(costsOf('lcr', 'suspended-all-day')).toEqual({
    downtime: '12 min 2 s',
    outageCount: 1,
    data: { state: 'lost', amount: '7,437 messages', additionalLoss: '1,921 drafts' },
  });
});

test.each([
  ['lcr', [], '0s', 'at-risk', '3 changes'],
  // Destroyed changes are lost before any activation. The dumpster still has LCR's messages.
  ['lcr', 'log-disk-dies', '5m', 'lost', '1 draft'],
  ['lcr', ['0s fail L', '1m repair L'], '2m', 'lost', '1 draft'],
  ['scr-site-lost', 'lose-the-office', '30m', 'lost', '2 messages'],
  // Changes that are only out of reach can still be copied.
  ['lcr', ['0s cut SERVER1.path-1'], '5m', 'at-risk', '3 changes'],
  ['lcr', 'database-disk-dies', '5m', 'at-risk', '3 changes'],
  ['ccr-dial', 'power-comes-back', '10m', 'at-risk', '56 changes'],
  ['lcr', 'log-disk-dies', '11m', 'lost', '1 draft'],
  ['lcr', 'database-disk-dies', undefined, 'none', 'None'],
  ['lcr', ['0s fail E', '10m activate-copy SG1', '4h repair E'], undefined, 'none', 'None'],
  ['lcr', 'second-failure', undefined, 'at-risk', 'No working copy'],
  ['ccr', ['0s fail E', '10m move EXMBX'], undefined, 'none', 'None'],
  // The new passive node has uncopied changes too, but loss outranks risk.
  ['ccr', ['0s power-off NODE1', '10m power-on NODE1'], undefined, 'lost', '1 draft'],
  ['scc-two-nodes', ['0s fail array', '4h repair array'], undefined, 'none', 'None'],
  ['one-server', ['0s fail L', '1m repair L'], '2m', 'at-risk', '12 h of mail'],
  ['one-server', ['0s fail L'], '0s', 'at-risk', '12 h of mail'],
  ['scc-two-nodes', ['0s fail L'], '0s', 'at-risk', '12 h of mail'],
  ['one-server', ['0s fail E'], undefined, 'none', 'None'],
  ['lcr', ['0s fail E-copy'], undefined, 'at-risk', 'No second copy'],
  ['lcr', ['0s fail E-copy', '1m repair E-copy'], undefined, 'at-risk', 'No second copy'],
  ['dag', ['0s fail DB1.MBX1', '1m fail DB1.MBX2'], undefined, 'at-risk', 'No second copy'],
  ['lcr', 'server-burns', '1s', 'lost', '12 h of mail'],
  // Replication copies a deletion, so only a lagged copy keeps the mailbox, and only for its lag.
  ['lcr', 'mailbox-is-purged', '1m', 'lost', '1 mailbox'],
  ['scr', 'purge-a-mailbox', '5h', 'at-risk', '1 mailbox'],
  ['scr', 'purge-a-mailbox', undefined, 'lost', '1 mailbox'],
  ['scr', 'stop-it-in-time', undefined, 'at-risk', '1 mailbox'],
  ['dag', ['0s purge-mailbox DB1'], undefined, 'lost', '1 mailbox'],
  ['dag-late', ['0s purge-mailbox DB1'], '24h', 'at-risk', '1 mailbox'],
  ['dag-late', ['0s purge-mailbox DB1'], undefined, 'lost', '1 mailbox'],
  ['dag', 'accept-the-loss', undefined, 'lost', '8 logs'],
  ['ag-three-replicas', 'freeze-25', undefined, 'none', 'None'],
  ['dag-two-sites', ['0s power-off MBX1'], undefined, 'none', 'None'],
  ['dag-two-sites', 'power-before-line', '30m', 'none', 'None'],
] as const)('%s, %s, after %s: the data is %s (%s)', (scenario, actions, after, state, amount) => {
  expect(costsOf(scenario, actions, after).data).toMatchObject({ state, amount });
});

test('a run that ends at the instant of a failure has a downtime of 0 s, instead of none', () => {
  const plan = planOf(loadScenario('scc-two-nodes'));
  const actions = actionsOfScriptedRun(plan, { do: ['0s power-off NODE1'] });
  const at = plan.scenario.start;
  const run = new NarratedRun(execute({ plan, actions }, at), at);
  expect(runCostsAt(run, run.frameAt(at)).downtime).toBe('0 s');
});

test('the downtime is the total of all outages so far', () => {
  const actions = ['0s move EXMBX NODE2', '5m power-off NODE2'];
  expect(costsOf('scc-two-nodes', [], '0s').downtime).toBeNull();
  expect(costsOf('scc-two-nodes', actions, '4m')).toMatchObject({
    downtime: '24 s',
    outageCount: 1,
  });
  expect(costsOf('scc-two-nodes', actions).outageCount).toBe(2);
});
