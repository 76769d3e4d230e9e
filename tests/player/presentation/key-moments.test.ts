import { describe, expect, test } from 'vitest';
import { loadBuiltInScenario } from '#authoring';
import { actionsOfScriptedRun, isCausedByAction, planOf } from '#model';
import {
  explainKeyMoment,
  keyMomentsOf,
  narrateRun,
  ownerOf,
  type NarratedRun,
} from '#presentation';
import { headlineOf } from '../../../src/player/presentation/narration/event-messages.ts';
import { clausesOf } from '../../../src/player/presentation/narration/third-person.ts';
import { expectShortHeadline, kindsOf, momentsOf, runOf } from './support/key-moments.ts';
import { powerLossHeadline } from './support/power-loss.ts';
import { SAMPLE_RUNS } from './support/sample-runs.ts';

test('every action has a headline, and every headline is short and in the third person', () => {
  for (const { plan, execution } of SAMPLE_RUNS) {
    const { occurrences: events } = execution;
    expect(events.filter((event) => isCausedByAction(event) && !headlineOf(plan, event))).toEqual(
      [],
    );
    events.flatMap((event) => clausesOf(plan, [event])).forEach(expectShortHeadline);
  }
});

describe('the story of a run', () => {
  const storyOf = (run: NarratedRun) =>
    momentsOf(run).map(({ eventAt, tone, headline }) => [
      Math.round((eventAt - run.plan.scenario.start) / 1_000),
      tone,
      headline,
    ]);

  test('a failover is the fault, its detection, the takeover and the result', () => {
    expect(storyOf(runOf('scc-two-nodes', 'pull-the-plug'))).toEqual([
      [0, 'failed', powerLossHeadline('NODE1')],
      [7, 'failed', 'NODE2 declares NODE1 down'],
      [20, 'pending', 'NODE2 takes over the shared disks'],
      [45, 'online', 'Mail is back, on NODE2'],
    ]);
  });

  test('repeated failovers are one moment with a count', () => {
    expect(storyOf(runOf('scc-two-nodes', '0s fail L'))).toEqual([
      [0, 'failed', 'Log disk L fails'],
      [11, 'pending', 'The cluster tries 10 failovers'],
      [196, 'failed', 'The cluster gives up: both nodes need disk L'],
    ]);
  });

  test.each([
    [
      'scc-split',
      'move-then-cut',
      'move-started network-cut quorum-reserve-refused group-taken service-restored',
    ],
    ['two-of-each', 'lose-one-of-two', 'switch-cut path-cut'],
    ['lcr-night', 'one-message', 'message-written quiet-log-closed'],
    [
      'lcr-night',
      'service-restarts',
      'replication-service-stopped replication-service-started copying-started message-written copy-healthy',
    ],
    ['lcr', 'server-burns', 'disk-failed'],
    ['lcr', 'second-failure', 'disk-failed disk-failed'],
    [
      'scc-two-nodes',
      '0s crash information-store',
      'resource-crashed resource-failed resource-going-online service-restored',
    ],
    [
      'scc-two-nodes',
      '0s cut NODE1.path-1',
      'path-cut cluster-service-stopped group-taken service-restored',
    ],
    [
      'ccr',
      'cut-the-power',
      'node-powered-off node-declared-down group-taken copy-restored service-restored',
    ],
    [
      'ag-two-replicas',
      'fail-twice',
      'sql-server-stopped sql-server-stopped sql-server-missed group-failed',
    ],
  ])('%s: %s', (scenario, script, kinds) => {
    expect(kindsOf(runOf(scenario, script))).toBe(kinds);
  });
});

describe('the span', () => {
  test('a repair is told without the failure before it', () => {
    const run = runOf('scc-two-nodes', '0s power-off NODE1', '5m power-on NODE1');
    expect(kindsOf(run, momentsOf(run, run.timeline.actionTimes[1]))).toBe(
      'node-powered-on node-joined',
    );
  });

  test('a span that ends early tells nothing that happens later', () => {
    const run = runOf('scc-two-nodes', '0s fail L');
    const from = run.plan.scenario.start;
    expect(keyMomentsOf(run, { from, until: from + 20_000 }).at(-1)?.headline).toBe(
      'The cluster starts a failover to NODE2',
    );
  });

  test('the set-up appears when the diagram shows its result', () => {
    const run = runOf('ag-two-replicas', 'fail-twice');
    const [setUp] = momentsOf(run);
    expect(setUp?.headline.match(/SQL\d/g)).toEqual(['SQL1', 'SQL1']);
    expect(ownerOf(run.plan, run.worldAt(setUp?.at ?? 0))).toBe('SQL2');
  });

  test.each([
    [['0s power-off NODE1'], /^Set-up: NODE1 loses power$/],
    [['0s power-off NODE1', '2m power-off NODE2'], /^Set-up: NODE1 and NODE2 lose power$/],
    [['0s power-off NODE1', '1m power-on NODE1', '4m power-off NODE1'], /NODE1\D+2 more actions$/],
  ])('the set-up %j names or counts every action, and no result', (actions, headline) => {
    const run = runOf('two-sites', ...actions, '5m power-on NODE1');
    const [setUp] = momentsOf(run, undefined, run.timeline.actionTimes.at(-1));
    expect(setUp?.headline).toMatch(headline);
  });

  test.each([
    ['0s', ['MBX2', 'MBX3']],
    ['2m', ['MBX3', 'MBX2']],
  ])('a set-up with shutdowns %s apart names %s in that order', (gap, names) => {
    const run = runOf('dag', '0s shut-down MBX3', `${gap} shut-down MBX2`, '9m shut-down MBX1');
    const [setUp] = momentsOf(run, undefined, run.timeline.actionTimes.at(-1));
    expect(setUp?.headline.match(/MBX\d/g)).toEqual(names);
  });

  test('an author can end the set-up at a fault that causes no outage', () => {
    const run = runOf('scc-two-nodes', '0s move EXMBX NODE2', '2m cut private');
    const [move, cut] = run.timeline.actionTimes;
    expect(momentsOf(run)).toHaveLength(4);
    expect(kindsOf(run, momentsOf(run, move, cut))).toBe('move-started network-cut');
  });
});

// TechNet bb676465: a ReplayLagTime of 0 does not remove the lag of 50 logs.
test('with no replay lag, the delay of a deletion is explained by the minimum of 50 logs', () => {
  const scr = loadBuiltInScenario('scr');
  const plan = planOf({ ...scr, parameters: { ...scr.parameters, replayLagTime: 0 } });
  const run = narrateRun({
    plan,
    actions: actionsOfScriptedRun(plan, { do: ['0s purge-mailbox SG1'] }),
  });
  const replay = momentsOf(run).find((moment) =>
    /50\slogs/.test(explainKeyMoment(run, moment).why),
  );
  expect(((replay?.at ?? 0) - scr.start) / 60_000).toBeCloseTo(13, 0);
});

test('a cold start keeps both the forced quorum and the forced failover', () => {
  const script =
    '0s shut-down SQL3, 2m shut-down SQL2, 4m shut-down SQL1, 10m power-on SQL2, 10m power-on SQL3, 15m force-quorum SQL2 SQL3, 16m force-failover SQL2.sql';
  const run = runOf('ag-silent-secondary', ...script.split(', '));
  expect(momentsOf(run).map(({ eventAt }) => eventAt)).toEqual(
    expect.arrayContaining(run.timeline.actionTimes.slice(-2)),
  );
});
