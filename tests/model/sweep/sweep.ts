import { formatAction } from '#model';
import { sentenceFor } from '#presentation';
import { startRun } from '../../../src/model/run/execute.ts';
import { advanceChecked, type RunProgress } from '../exhaustive/checked-run.ts';
import { findStuckStates } from '../support/stuck-states.ts';
import { faultRun, type FaultRun } from './faults.ts';

/** As in the other property tests, PROPERTY_SEED selects a different set of runs. */
const SWEEP_SEED = Number(process.env['PROPERTY_SEED'] ?? 1);

/** Longer than the slowest automatic recovery, which is the end of a two-hour quarantine. */
const RECOVERY_MS = 3 * 3_600_000;

/** Describes each node that has not rejoined the same cluster as all the other nodes. */
function nodesOutsideCluster({ state: { world } }: RunProgress): readonly string[] {
  return world.nodes.flatMap(({ id, service, peers }) => {
    if (service.value !== 'running') return [`${id}: the cluster service is ${service.value}`];
    return peers.every(({ value }) => value === 'up') ? [] : [`${id}: a member is missing`];
  });
}

/** Returns the messages, event values and refusals that contain "undefined" or "NaN". */
function brokenTexts({ plan, events, refusals }: RunProgress): readonly string[] {
  const texts = [
    ...events.flatMap((event) => [
      ...Object.values(sentenceFor(plan, event)),
      `${event.kind}: ${Object.values(event.values).map(String).join(' ')}`,
    ]),
    ...refusals.map(({ reason }) => reason.text),
  ];
  return texts.filter((text) => /[Uu]ndefined|NaN/.test(text));
}

function problemsOf(run: FaultRun): readonly string[] {
  const progress = startRun(run);
  try {
    advanceChecked(progress, (run.actions.at(-1)?.at ?? 0) + RECOVERY_MS);
  } catch (error) {
    return [String(error)];
  }
  return [
    ...nodesOutsideCluster(progress),
    ...findStuckStates(run.plan, progress.state.world),
    ...brokenTexts(progress),
  ];
}

/** Formats a run as arguments for `npm run simulate`. */
function describeRun({ name, plan, actions }: FaultRun): string {
  const lines = actions.map(({ at, action }) => `--do "${at}ms ${formatAction(action)}"`);
  return `${name} --seed ${plan.scenario.seed} ${lines.join(' ')}`;
}

/**
 * Executes `count` random runs, starting with the run numbered `first`, and describes those that
 * fail. A run must keep every invariant, end with all nodes in one cluster and have no broken text.
 */
export function sweep(first: number, count: number): readonly string[] {
  return Array.from({ length: count }, (_, index) => first + index).flatMap((runNumber) => {
    const run = faultRun(SWEEP_SEED, runNumber);
    const problems = problemsOf(run);
    return problems.length > 0
      ? [`run ${runNumber}: ${problems.join('; ')}\n${describeRun(run)}`]
      : [];
  });
}
