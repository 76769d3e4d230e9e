// Checks the counts beside the stacks against the model, in random runs that continue scripted ones.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { loadBuiltInScenario } from '#authoring';
import { sum } from '#helpers';
import {
  actionsOfScriptedRun,
  copyReplayQueueLength,
  isMounted,
  newestLogAtTime,
  parseTimedAction,
  planOf,
  replicaReportsAt,
} from '#model';
import { narrateRun, runCostAt, type NarratedRun, type StackView } from '#presentation';
import { cutLinkRuns } from '../../model/support/cut-link.ts';
import { memoise } from '../../model/support/memoise.ts';
import { actionLists, everyAction } from '../../model/support/random-runs.ts';
import { runCount } from '../../model/support/run-count.ts';

const FORCED = {
  do: [
    '0s power-off SQL1',
    '0s power-off SQL2',
    '5m force-quorum SQL3',
    '6m force-failover SQL3.sql',
  ],
};

const runsOn = memoise((id: string) => {
  const plan = planOf(loadBuiltInScenario(id));
  const scripts = [
    { do: [] },
    ...plan.scenario.tries,
    ...(id === 'ag-three-replicas' ? [FORCED] : []),
  ];
  return fc
    .tuple(fc.constantFrom(...scripts), actionLists(plan, everyAction(plan), 5))
    .map(([script, more]) => {
      const first = actionsOfScriptedRun(plan, script);
      const after = (first.at(-1)?.at ?? plan.scenario.start) + 60_000;
      return [
        id,
        [...first, ...more.map(({ at, action }) => ({ at: after + at, action }))],
      ] as const;
    });
});

const instantsOf = ({ execution, end }: NarratedRun) =>
  new Set([...execution.occurrences.map(({ at }) => at), end, end + 600_000]);

function checkRuns(scenarios: string[], check: (run: NarratedRun, at: number) => void) {
  return fc.assert(
    fc.property(fc.constantFrom(...scenarios).chain(runsOn), ([id, actions]) => {
      const run = narrateRun({ plan: planOf(loadBuiltInScenario(id)), actions });
      for (const at of instantsOf(run)) check(run, at);
    }),
    { numRuns: runCount(60) },
  );
}

const countOf = ({ bracket }: StackView, state: string) =>
  bracket?.state === state ? bracket.count : 0;

const gapOf = (stack: StackView) => countOf(stack, 'missing') || countOf(stack, 'newer');

/** True if the stack has a loss or a branch, beside which it may leave its gap uncounted. */
const hasForked = ({ bands, branch }: StackView) =>
  branch !== undefined || bands.some(({ state }) => state === 'lost');

function expectWhole({ bands, height }: StackView) {
  const edges = bands.flatMap(({ top, bottom }) => [top, bottom]);
  expect(edges).toEqual(edges.toSorted((a, b) => a - b));
  expect([Math.min(0, ...edges), edges.at(-1)]).toEqual([0, height]);
}

/** Compares a stack's count with the model's, unless the stack or the model leaves it uncounted. */
function expectCount(isCounted: boolean, drawn: number | null, modelled: number | undefined) {
  expect(isCounted ? drawn : modelled).toBe(modelled);
}

const eventsUntil = ({ execution }: NarratedRun, at: number) =>
  execution.occurrences.filter((event) => event.at <= at);

/** Compares each branch with the model's commits, and returns the states of the branches. */
function expectBranches(run: NarratedRun, at: number) {
  const branches = run.frameAt(at).replicas?.replicas.map(({ stack }) => stack.branch) ?? [];
  const states = branches.map((branch) => branch?.bands[0]?.state);
  const reports = replicaReportsAt(run.plan, run.worldAt(at), at);
  // After several forced failovers, a branch has only the commits since the latest fork.
  if (eventsUntil(run, at).filter(({ kind }) => kind === 'failover-forced').length > 1) return [];
  const world = run.worldAt(at);
  // If only the old side runs, a reunion would keep it, so the model counts from that side.
  const isReversed = reports.some(
    ({ isSuperseded }, index) =>
      isSuperseded && world.sqlServers[index]?.branch === world.kept.branch,
  );
  const abandoned = isReversed ? ['second-side'] : ['only-here', 'first-side'];
  for (const [index, { ownCommits, canCommit, isSuperseded }] of reports.entries()) {
    const count = branches[index]?.bracket?.count;
    const isAbandoned = abandoned.includes(states[index] ?? '');
    // The new commits of a fork with one writer have no count.
    expectCount(
      !isReversed || states[index] !== 'continued',
      isAbandoned ? (count ?? null) : 0,
      ownCommits,
    );
    const rival = reports.find((other) => other.isSuperseded && other.canCommit);
    expectCount(
      rival !== undefined && canCommit && !isSuperseded,
      count ?? 0,
      rival?.commitsBehind,
    );
  }
  return states;
}

test('a fork counts the commits of each side of a cut link, also with two primary replicas', async () => {
  const seen = new Set<string | undefined>();
  const runs = cutLinkRuns.filter(({ plan }) => plan.scenario.replicas.length > 0);
  await fc.assert(
    fc.property(runs, fc.boolean(), ({ plan, actions, cut }, isForced) => {
      // Few random runs complete a forced failover, so half of them get one, and then a repair.
      const last = actions.at(-1)?.at ?? 0;
      const site = plan.nodes.filter((_, index) => plan.siteOf[index] === 1);
      const extra = [
        [actions[cut]?.at ?? 0, `force-quorum ${site.join(' ')}`],
        [(actions[cut]?.at ?? 0) + 30_000, `force-failover ${site[0]}.sql`],
        [last + 60_000, 'mend link'],
        [last + 300_000, `resume-copy ${plan.nodes[0]}.sql`],
      ] as const;
      const added = extra.map(([at, line]) => ({
        at: at + 60_000,
        action: parseTimedAction(plan, `0s ${line}`).action,
      }));
      const all = [...actions, ...(isForced ? added : [])].toSorted((a, b) => a.at - b.at);
      const run = narrateRun({ plan, actions: all });
      for (const at of instantsOf(run))
        for (const state of expectBranches(run, at)) seen.add(state);
    }),
    { numRuns: runCount(60) },
  );
  expect([...seen]).toEqual(
    expect.arrayContaining(['only-here', 'continued', 'first-side', 'second-side']),
  );
});

test('a replica’s stack counts the commits that the model says are missing or lost', async () => {
  await checkRuns(['ag-three-replicas', 'ag-two-replicas', 'ag-no-witness'], (run, at) => {
    const stacks = run.frameAt(at).replicas?.replicas.map(({ stack }) => stack) ?? [];
    const reports = replicaReportsAt(run.plan, run.worldAt(at), at);
    for (const [index, stack] of stacks.entries()) {
      expectWhole(stack);
      expectCount(
        !hasForked(stack) || gapOf(stack) !== 0,
        gapOf(stack),
        reports[index]?.commitsBehind,
      );
    }
    expectBranches(run, at);
    // After several losses, the bracket has only the latest.
    expectCount(
      eventsUntil(run, at).filter(({ kind }) => kind === 'failover-forced').length < 2,
      sum(stacks.map((stack) => countOf(stack, 'lost') ?? 0)),
      runCostAt(run, at).lost.commits,
    );
  });
});

test('a DAG copy’s stack counts the logs that the model says are missing, queued or lost', async () => {
  await checkRuns(['dag', 'dag-late', 'dag-two-sites'], (run, at) => {
    const context = { plan: run.plan, world: run.worldAt(at) };
    const rows = run.frameAt(at).databases?.rows ?? [];
    const lost = rows.map(({ logs }, database) => {
      const copies = context.world.databaseCopies.filter(
        (copy) => copy.database === database && logs[copy.id],
      );
      const newest = Math.max(...copies.map((copy) => newestLogAtTime(context, copy, at)));
      const counts = copies.map((copy) => {
        const stack = logs[copy.id]?.stack as StackView;
        expectWhole(stack);
        expectCount(
          stack.bracket?.state === 'queued',
          countOf(stack, 'queued'),
          copyReplayQueueLength(context, copy, at),
        );
        expectCount(
          !hasForked(stack) && copies.some(isMounted),
          gapOf(stack),
          newest - newestLogAtTime(context, copy, at),
        );
        return countOf(stack, 'lost') ?? 0;
      });
      return sum(counts);
    });
    const events = eventsUntil(run, at);
    const losses = events.filter(({ values }) => 'missing' in values && Number(values.missing) > 0);
    // The model does not count the mail of a split-brain, and counts a loss once the copy has mounted.
    const isCounted =
      rows.every(({ mountedCount }) => mountedCount === 1) &&
      !events.some(
        ({ kind, values }) => kind === 'copy-mounted' && (values.also !== '' || values.isOutdated),
      );
    const databases = losses
      .filter(({ kind }) => kind !== 'copy-refused')
      .map(({ subject }) => subject.split('.')[0]);
    expectCount(
      isCounted && new Set(databases).size === databases.length,
      sum(lost),
      runCostAt(run, at).lost.logs,
    );
  });
});
