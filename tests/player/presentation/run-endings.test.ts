// Tests what the reader sees while a recovery fails and at the end of a run.
import { expect, test } from 'vitest';
import { loadScenario } from '#authoring';
import { actionsOfScriptedRun, planOf } from '#model';
import {
  componentMenusOf,
  describeOutcome,
  endingAt,
  narrateRun,
  outageBreakdownOf,
  type NarratedRun,
} from '#presentation';

function runOf(scenario: string, ...actions: string[]): NarratedRun {
  const plan = planOf(loadScenario(scenario));
  return narrateRun({ plan, actions: actionsOfScriptedRun(plan, { do: actions }) });
}

const endingOf = (run: NarratedRun) => endingAt(run, run.end);

test.each([
  [
    '14,400 messages',
    'one-server',
    '0s fail L',
    '1m repair L',
    '5m restore-backup mailbox-database',
  ],
  ['2 messages and 1 draft', 'scr-site-lost', '0s power-off SERVER1', '1h activate-copy SG1'],
  ['1 mailbox', 'lcr', '0s purge-mailbox SG1', '1m fail E', '10m activate-copy SG1'],
])('the ending states the loss %s in %s', (loss, scenario, ...actions) => {
  expect(endingOf(runOf(scenario, ...actions)).detail).toContain(loss);
});

test.each([
  ['scc-two-nodes', '0s power-off NODE1'],
  ['lcr', '0s fail E', '10m activate-copy SG1'],
  ['lcr', '0s power-off SERVER1', '10m power-on SERVER1'],
])('the ending of %s after “%s” states no loss', (scenario, ...actions) => {
  expect(endingOf(runOf(scenario, ...actions)).detail).not.toMatch(/Lost/);
});

test('a power failure after an activation is not blamed for the earlier loss or given two copies', () => {
  const actions = ['0s fail L', '10m activate-copy SG1', '1h power-off SERVER1'];
  expect(endingOf(runOf('lcr', '0s power-off SERVER1')).headline).toContain('both copies');
  expect(endingOf(runOf('lcr', ...actions)).headline).not.toContain('both copies');
  expect(endingOf(runOf('lcr', ...actions, '2h power-on SERVER1')).detail).toContain('earlier');
});

test('an interrupted activation does not count as data loss', () => {
  const run = runOf(
    'lcr',
    '0s cut SERVER1.path-1',
    '10m activate-copy SG1',
    '690s fail E-copy',
    '13m mend SERVER1.path-1',
    '14m bring-online mailbox-database',
  );
  expect(endingOf(run).detail).not.toMatch(/Lost/);
});

const FORCED_FAILOVER = [
  '0s power-off SQL1',
  '0s power-off SQL2',
  '10m force-quorum SQL3',
  '11m force-failover SQL3.sql',
];

test('the ending and the caption state the commits lost in a forced failover', () => {
  expect(endingOf(runOf('ag-silent-secondary', ...FORCED_FAILOVER)).detail).toContain('50 commits');
  const longerRun = runOf('ag-silent-secondary', ...FORCED_FAILOVER, '15m power-on SQL1');
  expect(
    longerRun.timeline.captions.find(({ text }) => text.endsWith('writes again'))?.why,
  ).toMatch(/^The new primary replica is missing 50 committed transactions\. Writes were/);
});

test('commits that a forced failover to the old primary regains do not count as lost', () => {
  const run = runOf(
    'ag-silent-secondary',
    ...FORCED_FAILOVER,
    '15m power-on SQL1',
    '15m power-on SQL2',
    '25m power-off SQL3',
    '30m force-failover SQL1.sql',
  );
  const forced = run.execution.occurrences.findLast(({ kind }) => kind === 'failover-forced');
  expect(forced?.values).toMatchObject({ gone: 41_815, regained: 50 });
  expect(endingOf(run).detail).toContain('41,815 commits');
  expect(describeOutcome(run)).toContain('Data lost: 41,815 commits');
});

test.each([
  ['scc-two-nodes', 'array'],
  ['scc-two-nodes', 'E'],
  ['ccr', 'L'],
])('%s is not shown as recovering while %s has failed', (scenario, part) => {
  const run = runOf(scenario, `0s fail ${part}`);
  const statuses = run.execution.occurrences.map(({ at }) => run.frameAt(at).displayedService);
  expect(statuses).not.toContain('coming-back');
});

test('failed attempts are not counted as time to mount the database', () => {
  const { timeline, end } = runOf('ccr', '0s fail E', '1m move EXMBX NODE2');
  expect(outageBreakdownOf(timeline, end)).toContainEqual(
    expect.objectContaining({ key: 'blocked', seconds: 31 }),
  );
});

test('a run that leaves a diverged copy ends on the reseed, without a progress bar', () => {
  const actions = ['16m power-off NODE1', '26m activate-copy SG1', '2h power-on NODE1'];
  const run = runOf('ccr-return', ...actions);
  expect(endingOf(run).next?.action).toBe('seed-copy SG1');
  expect(run.frameAt(run.end).pendingOperation).toBeNull();
  expect(endingOf(runOf('ccr-return', ...actions, '3h seed-copy SG1')).next?.action).not.toBe(
    'seed-copy SG1',
  );
});

test.each([
  ['ccr', '0s fail E', '1m move EXMBX NODE2', '5m repair E'],
  ['ccr', '0s damage-log SG1'],
  ['ccr-handoff', '0s fill L-2 160kB', '10s crash information-store'],
  ['lcr', '0s fail E', '1m activate-copy SG1'],
  ['lcr', '0s fail L', '1m repair L', '5m restore-backup mailbox-database'],
  ['scr', '0s activate-copy SG1', '3h purge-mailbox SG1'],
])('%s ends with a warning about replication after “%s”', (scenario, ...actions) => {
  expect(endingOf(runOf(scenario, ...actions)).warning).toMatch(/no second copy|receives no logs/);
});

test.each([
  ['lcr', '0s restart SERVER1', '1h suspend-copy SG1'],
  ['scr', '0s purge-mailbox SG1', '301m suspend-copy SG1', '303m recover-mailbox SG1'],
])(
  '%s says once that replication is suspended, and then what is at risk',
  (scenario, ...actions) => {
    const { cause, warning } = endingOf(runOf(scenario, ...actions));
    expect(cause).toMatch(/copy is suspended/);
    expect(warning).toMatch(/^The data in \d+ uncopied logs is at risk\.$/);
  },
);

test.each([
  ['NODE1', 'scc-two-nodes', '0s power-off NODE1', '1s power-off NODE2'],
  ['EXCH', 'one-server', '0s take-offline EXCH', '1m restart SERVER1'],
  ['database', 'one-server', '0s fail E', '1m repair E'],
  ['public', 'lcr', '0s cut public', '20m back-up SG1 full'],
  ['public', 'ccr', '0s shut-down NODE2', '10s cut public'],
  ['SERVER1.public', 'lcr', '0s cut SERVER1.public'],
  ['L-copy', 'lcr', '0s fill L-copy 160kB', '10s back-up SG1', '4010s activate-copy SG1'],
  ['L', 'log-disk-fills', '0s fill L 11GB', '24h back-up mailbox-database'],
])(
  'the ending blames %s for the outage in %s, not the last event',
  (part, scenario, ...actions) => {
    const { state, partNames } = endingOf(runOf(scenario, ...actions));
    expect(state).toBe('down');
    expect(partNames).toContain(part);
  },
);

test('the ending says that a lagged copy has replayed a mailbox deletion', () => {
  expect(endingOf(runOf('dag-late', '0s purge-mailbox DB1')).headline).toMatch(
    /deleted .*lagged copy/,
  );
});

test('the last caption of an SCR run calls its copy a standby copy', () => {
  const { captions } = runOf('scr', '0s power-off SERVER1', '10m power-on SERVER1').timeline;
  expect(captions.at(-1)?.text).toBe('The standby copy of SG1 has every closed log');
});

test('missing mail awaits redelivery until the database is mounted', () => {
  const run = runOf('ccr', '0s power-off NODE1');
  const awaitsAfter = (ms: number) =>
    run.frameAt((run.firstActionAt ?? 0) + ms).copy?.dataLoss?.awaitsRedelivery;
  expect([29_500, 31_000, 31_309].map(awaitsAfter)).toEqual([true, true, false]);
});

test('an array with a failed disk is not described as working', () => {
  const run = runOf('scc-two-nodes', '0s fail E');
  const menus = componentMenusOf(run.plan, run.worldAt(run.end), run.end);
  expect(menus.find(({ id }) => id === 'array')?.statusText).toBe('1 disk failed');
});
