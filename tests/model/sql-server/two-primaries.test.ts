import { describe, expect, test } from 'vitest';
import { runTimedActions } from '#authoring';
import { parseDuration, planOf, replicaReportsAt } from '#model';
import { endingAt, runCostAt } from '#presentation';
import { loadTestScenario } from '../support/test-scenarios.ts';

const plan = planOf(loadTestScenario('replicas-in-two-sites'));
const FORCED = ['0s cut link', '10m force-quorum SQL3', '11m force-failover SQL3.sql'];
const FIRST_SITE_RETURNS = [
  '0s power-off SQL1',
  '0s power-off SQL2',
  '20m power-on SQL1',
  '20m power-on SQL2',
];

function runOf(...lines: readonly string[]) {
  const run = runTimedActions(plan, lines);
  expect(run.execution.refusals).toEqual([]);
  const instantOf = (when: string) => plan.scenario.start + parseDuration(when);
  return {
    reportsAt: (when: string) =>
      replicaReportsAt(plan, run.worldAt(instantOf(when)), instantOf(when)),
    costAt: (when: string) => runCostAt(run, instantOf(when)),
    nextActionAt: (when: string) =>
      endingAt(run.extendedTo(instantOf(when)), instantOf(when)).next?.action,
    frameAt: (when: string) => run.frameAt(instantOf(when)),
  };
}

describe.each([
  ['has kept running', FORCED],
  ['returns later', [...FORCED, ...FIRST_SITE_RETURNS]],
])(
  'a forced failover while the first site is cut off and %s (Perform a forced manual failover)',
  (_, lines) => {
    const run = runOf(
      ...lines,
      '40m mend link',
      '50m resume-copy SQL1.sql',
      '1h suspend-copy SQL1.sql',
    );

    test('leaves two primaries that both confirm commits, with the clients in the first site', () => {
      const [before, after] = [run.reportsAt('30m'), run.reportsAt('31m')];
      expect(after.map(({ role }) => role)).toEqual(['primary', 'secondary', 'primary']);
      for (const index of [0, 2])
        expect(after[index]?.newestCommit).toBeGreaterThan(before[index]?.newestCommit ?? Infinity);
      expect(run.frameAt('30m').replicas).toMatchObject({ isSplitBrain: true, ownerIndex: 0 });
      expect(run.costAt('30m').atRisk.commits).toBeGreaterThan(0);
    });

    test('ends with the forced side as primary when the link returns (Manage cluster quorum)', () => {
      expect(run.reportsAt('45m').map(({ role, state }) => [role, state])).toEqual([
        ['secondary', 'suspended'],
        ['secondary', 'suspended'],
        ['primary', 'synchronized'],
      ]);
    });

    test('loses the first site’s commits once, and keeps them there until a resume', () => {
      const own = run.reportsAt('45m')[0]?.ownCommits;
      expect(own).toBeGreaterThan(run.costAt('30m').lost.commits);
      expect(run.costAt('45m').lost.commits).toBe(own);
      expect(run.reportsAt('55m').map(({ ownCommits }) => ownCommits)).toEqual([0, own, 0]);
      expect(run.costAt('55m').lost.commits).toBe(own);
    });
  },
);

test('if the forced node stops before the link returns, its own commits are the ones at risk', () => {
  const run = runOf(...FORCED, '15m power-off SQL3');
  const own = run.reportsAt('20m').map(({ ownCommits }) => ownCommits);
  expect(own.map(Boolean)).toEqual([false, false, true]);
  expect(run.costAt('20m')).toMatchObject({ lost: { commits: 0 }, atRisk: { commits: own[2] } });
});

test.each([
  ['two clusters without a forced failover', FORCED.slice(0, 2)],
  ['two primaries', FORCED],
  ['a first primary that is powered off', [...FORCED, '15m power-off SQL1']],
])('the repair of %s starts with the link', (_, lines) => {
  expect(runOf(...lines).nextActionAt('20m')).toBe('mend link');
});

test('an asynchronous primary does not wait for a synchronous secondary (Availability modes)', () => {
  const run = runOf(...FORCED, '20m mend link', '25m resume-copy SQL1.sql', '1h hang SQL1.sql');
  expect(run.reportsAt('3605s')[2]?.canCommit).toBe(true);
});

test('the session timeout is drawn on the connection of the replica that froze', () => {
  const run = runOf('0s hang SQL3.sql', '1m hang SQL2.sql');
  const partnerAt = (when: string) =>
    run.frameAt(when).replicas?.timeouts.find(({ id }) => id === 'session')?.partner;
  expect(['5s', '15s', '65s'].map(partnerAt)).toEqual(['SQL3', 'SQL3', 'SQL2']);
});

// A replica acts only on what it knows, so the primary's state cannot decide the refusal.
test.each([[[]], [['1ms power-off SQL1']]])(
  'a planned failover across a cut link is refused, whatever has happened beyond it: %j',
  (lines) => {
    const { execution } = runTimedActions(planOf(loadTestScenario('two-replicas-in-each-site')), [
      '0s cut link',
      ...lines,
      '2ms fail-over SQL3.sql',
    ]);
    expect(execution.refusals.map(({ reason }) => reason.code)).toEqual(['owner-unreachable']);
  },
);
