// Random runs in which the link between two sites is cut, and stays cut.
import * as fc from 'fast-check';
import {
  execute,
  formatAction,
  parseTimedAction,
  planOf,
  verbOf,
  type Action,
  type Plan,
  type TimedAction,
} from '#model';
import { memoise } from './memoise.ts';
import { everyAction } from './random-runs.ts';
import { loadTestScenario } from './test-scenarios.ts';

/** Returns the index of the site that holds a node, the witness or a part of a node, or -1. */
function siteOf({ scenario }: Plan, part: string | null): number {
  const names = (part ?? '').split('.');
  return scenario.sites.findIndex(({ parts }) => names.some((name) => parts.includes(name)));
}

/** These change the directory or another server's list, so their target is not where they act. */
const REMOTE_VERBS = new Set([
  'leave-out',
  'take-back',
  'remove-copy',
  'seed-copy',
  'bring-online',
]);
/** The witness's cluster resource, unlike its share, belongs to whichever site runs the cluster. */
const isOnWitnessResource = ({ verb, part }: Action): boolean =>
  part === 'share' && (verb === 'bring-online' || verb === 'hang-check');
const COMMON_VERBS = new Set(['power-off', 'power-on', 'restart', 'force-failover']);

/** Returns the actions on a site's own parts, with the steps of a site's recovery repeated. */
function actionsIn(plan: Plan, site: number): readonly Action[] {
  const local = everyAction(plan).filter(
    (action) =>
      siteOf(plan, action.part) === site &&
      !REMOTE_VERBS.has(action.verb) &&
      !isOnWitnessResource(action) &&
      !('others' in action),
  );
  const nodes = plan.nodes.filter((node) => siteOf(plan, node) === site);
  const force = parseTimedAction(plan, `0s force-quorum ${nodes.join(' ')}`).action;
  const common = [force, force, ...local.filter((action) => COMMON_VERBS.has(verbOf(action)))];
  return [...local, ...Array.from({ length: Math.ceil(local.length / 8) }, () => common).flat()];
}

const pause = fc.oneof(
  { arbitrary: fc.constant(0), weight: 1 },
  { arbitrary: fc.integer({ min: 1, max: 30_000 }), weight: 1 },
  { arbitrary: fc.integer({ min: 30_000, max: 400_000 }), weight: 4 },
);

const stepsOf = (actions: readonly Action[], minLength: number, maxLength: number) =>
  fc.array(fc.tuple(pause, fc.constantFrom(...actions)), { minLength, maxLength, size: 'max' });

export interface CutLinkRun {
  readonly plan: Plan;
  readonly actions: readonly TimedAction[];
  /** The position of the cut among the actions. */
  readonly cut: number;
}

const runsOn = memoise((id: string): fc.Arbitrary<CutLinkRun> => {
  const plan = planOf(loadTestScenario(id));
  const actions = [0, 1].flatMap((site) => actionsIn(plan, site));
  const cut = [parseTimedAction(plan, '0s cut link').action];
  return fc
    .tuple(stepsOf(actions, 0, 3), stepsOf(cut, 1, 1), stepsOf(actions, 2, 10))
    .map((phases) => {
      let at = plan.scenario.start;
      const timed = phases.flat().map(([ms, action]) => ({ at: (at += ms), action }));
      const text = timed.map((each) => `--do "${each.at}ms ${formatAction(each.action)}"`);
      return Object.defineProperty(
        { plan, actions: timed, cut: phases[0].length },
        fc.toStringMethod,
        { value: () => `${id} ${text.join(' ')}` },
      );
    });
});

/** The clusters share no disk or power feed, and have no witness in a third site. */
export const cutLinkRuns = fc
  .constantFrom(
    'replicas-in-two-sites',
    'two-replicas-in-each-site',
    'dag-two-sites',
    'dag-dac',
    'dag-with-fixed-votes',
  )
  .chain(runsOn);

const DECISIONS = new Set([
  'cluster-service-started',
  'cluster-service-stopped',
  'cluster-formed',
  'node-joined',
  'mount-permitted',
  'copy-refused',
  'copy-mounted',
  'copy-dismounted',
  'became-primary',
  'replica-synchronized',
]);

/**
 * Lists what a site's nodes decide and refuse, with or without the other site's later actions. Returns
 * null if the run relies on the assumption that a node which has lost arbitration stops in time.
 */
export function decisionsIn(
  { plan, actions, cut }: CutLinkRun,
  site: number,
  isOtherSiteIdle: boolean,
): readonly string[] | null {
  const kept = actions.filter(
    ({ action }, index) => !isOtherSiteIdle || index <= cut || siteOf(plan, action.part) === site,
  );
  const until = (actions.at(-1)?.at ?? 0) + 1_200_000;
  const { occurrences, refusals } = execute({ plan, actions: kept }, until);
  if (occurrences.some(({ rule }) => rule === 'arbitration-lost')) return null;
  return [
    ...occurrences
      .filter(({ kind, subject }) => DECISIONS.has(kind) && siteOf(plan, subject) === site)
      .map(({ at, kind, subject }) => `${at} ${kind} ${subject}`),
    ...refusals
      .filter(({ action }) => siteOf(plan, action.part) === site)
      .map(({ at, action, reason }) => `${at} ${formatAction(action)}: ${reason.code}`),
  ].toSorted();
}
