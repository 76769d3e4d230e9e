import { MINUTE } from '#model';
import type { QuorumAction, MainSite } from './cluster.ts';
import type { QuorumProductId } from './products.ts';
import {
  applyQuorumAction,
  initialQuorumState,
  evaluatedPartitionsOf,
  type QuorumState,
} from './quorum-state.ts';

/** The scenarios that have two nodes in each site, by Windows version and witness site. */
export const FULL_SIMULATION_SCENARIOS: Readonly<
  Partial<Record<QuorumProductId, Readonly<Record<MainSite, string>>>>
> = {
  'windows-today': { first: 'two-sites-today', second: 'witness-in-second-site-today' },
  'windows-2008': { first: 'two-sites', second: 'witness-in-second-site' },
};

/** The time at which the scenarios start, in ms. */
const START = 60_200;

/**
 * Returns how long the cluster needs to settle after some actions, because the widget shows only
 * settled states. Five minutes cover a boot, a failover and the recalculation of the votes. A witness
 * that was unreachable is retried only once an hour.
 */
function settlingTimeAfter(actions: readonly string[]): number {
  const restoresWitness = actions.includes('repair+share') || actions.includes('mend+link');
  return (restoresWitness ? 65 : 5) * MINUTE;
}

/** Converts a quorum widget action to the equivalent actions in the full simulator. */
function actionsFor(before: QuorumState, quorumAction: QuorumAction): readonly string[] {
  if (quorumAction.kind === 'force') {
    const forced = evaluatedPartitionsOf(before).find(
      ({ verdict, servers }) =>
        verdict === 'no-quorum' && servers.some(({ site }) => site === quorumAction.site),
    );
    return forced ? [`force-quorum+${forced.servers.map(({ id }) => id).join('+')}`] : [];
  }
  const oldCluster = before.cluster;
  const newCluster = applyQuorumAction(before, quorumAction).cluster;
  return [
    ...newCluster.servers
      .filter(({ isOn }, index) => isOn !== oldCluster.servers[index]?.isOn)
      .map(({ id, isOn }) => `power-${isOn ? 'on' : 'off'}+${id}`),
    ...(newCluster.isWitnessOn === oldCluster.isWitnessOn
      ? []
      : [`${newCluster.isWitnessOn ? 'repair' : 'fail'}+share`]),
    ...(newCluster.isCut === oldCluster.isCut ? [] : [`${newCluster.isCut ? 'cut' : 'mend'}+link`]),
  ];
}

/** Returns the scenario that matches the design, or null if none does. */
function scenarioFor({ servers, witness, product }: QuorumState['design']): string | null {
  const isEvenSplit = servers.join() === 'first,first,second,second';
  if (!isEvenSplit || witness === null || witness === 'third') return null;
  return FULL_SIMULATION_SCENARIOS[product]?.[witness] ?? null;
}

/**
 * Returns the scenario and link parameters (`at=60200;do=60200:cut+link`) that reproduce this state
 * in the full simulation. Returns null if:
 * - No scenario matches the design.
 * - Either partition could have won, so the result cannot be predicted.
 * - Any action other than reconnecting the link follows forced quorum. Votes alone do not determine
 * how long forced quorum lasts.
 */
export function linkToFullSimulation({
  design,
  actions,
}: QuorumState): { scenario: string; run: string } | null {
  const scenario = scenarioFor(design);
  if (scenario === null) return null;
  const timedActions: string[] = [];
  let quorumState = initialQuorumState(design);
  let at = START;
  for (const [index, quorumAction] of actions.entries()) {
    const isForce = quorumAction.kind === 'force';
    const commands = actionsFor(quorumState, quorumAction);
    const isReconnected =
      quorumState.cluster.forcedSites.length > 0 &&
      quorumAction.kind === 'link' &&
      !quorumAction.isCut;
    const wasForced = actions.slice(0, index).some(({ kind }) => kind === 'force');
    if (isForce ? commands.length === 0 : wasForced && !isReconnected) return null;
    timedActions.push(...commands.map((action) => `${at}:${action}`));
    if (commands.length > 0) at += settlingTimeAfter(commands);
    quorumState = applyQuorumAction(quorumState, quorumAction);
    if (
      evaluatedPartitionsOf(quorumState).some(
        ({ verdict }) => verdict === 'tie' || verdict === 'undocumented',
      )
    )
      return null;
  }
  return timedActions.length > 0
    ? { scenario, run: `at=${START};do=${timedActions.join()}` }
    : null;
}
