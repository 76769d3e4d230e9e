// Tests a cluster's protection by simulating the failure of its servers and their cables.
import { memoise } from '#helpers';
import { cableId, sqlServerId, type Plan, type World } from '#model';
import { activeNodesOf } from '../../state/service-state.ts';
import { initialSituationOf, outageAfter, type Situation } from '../../recovery/trial.ts';
import type { Statement } from '../statement.ts';
import type { DiagnosisContext } from './context.ts';
import { takeoverBlockerIn, type TakeoverBlocker } from './takeover-blocker.ts';

/** A way in which a server can fail. */
interface Failure {
  readonly verb: 'power-off' | 'crash' | 'cut';
  readonly partOn: (node: string) => string;
}

const POWER_FAILURE: Failure = { verb: 'power-off', partOn: (node) => node };

const actionOf = ({ verb, partOn }: Failure, node: string): string => `${verb} ${partOn(node)}`;

/** Unlike the loss of a node, these failures count towards the failover limit. */
function resourceFailuresOf({ scenario, mainGroup, parts }: Plan): readonly Failure[] {
  const network = mainGroup.resources.find((resource) => resource.network)?.network;
  const failures: Failure[] = [];
  if (scenario.replicas.length > 0) failures.push({ verb: 'crash', partOn: sqlServerId });
  if (network && cableId(mainGroup.owner, network) in parts)
    failures.push({ verb: 'cut', partOn: (node) => cableId(node, network) });
  return failures;
}

export const membersOf = ({ world }: Situation): World['nodes'] =>
  world.nodes.filter(({ system, service }) => system.value === 'up' && service.value === 'running');

const isSwitchedOver = (situation: Situation): boolean =>
  membersOf(situation).some(({ forced, evicted }) => forced && evicted.value.length > 0);

const isSurvivedAtStart = memoise(
  (plan: Plan, action: string): boolean => !outageAfter(initialSituationOf(plan), action),
);

/**
 * Lists the failures that the cluster should survive: that of each active node and, once everything
 * is repaired, any other that it survived at the start.
 */
function failuresToTry({
  situation,
  faults,
}: DiagnosisContext): readonly (readonly [Failure, string])[] {
  const { plan, world } = situation;
  const active = activeNodesOf(plan, world);
  const failures = active.map((node) => [POWER_FAILURE, node] as const);
  if (faults.length > 0) return failures;
  return [
    ...failures,
    ...resourceFailuresOf(plan)
      .filter((failure) => isSurvivedAtStart(plan, actionOf(failure, plan.mainGroup.owner)))
      .flatMap((failure) => active.map((node) => [failure, node] as const)),
    ...plan.nodes
      .filter(
        (node) => !active.includes(node) && isSurvivedAtStart(plan, actionOf(POWER_FAILURE, node)),
      )
      .map((node) => [POWER_FAILURE, node] as const),
  ];
}

interface Prediction {
  readonly isDegraded: boolean;
  readonly blocker: TakeoverBlocker | undefined;
}

/** Returns the result of an action and the reason for it, unless the service survives the action. */
function predict(situation: Situation, action: string): Prediction | undefined {
  const outage = outageAfter(situation, action);
  if (!outage) return undefined;
  const reason = membersOf(situation).length > 1 ? takeoverBlockerIn(outage) : undefined;
  return {
    isDegraded: outage.world.service.value === 'degraded',
    // With a quorum disk, a node can also lose quorum because it cannot reach that disk.
    blocker: reason === 'no-quorum' && situation.plan.quorum?.disk ? undefined : reason,
  };
}

/** Finds a server failure that the cluster would not survive. */
export function riskOfServerFailure(state: DiagnosisContext): Statement | undefined {
  const { situation } = state;
  if (!situation.plan.quorum) return undefined;
  const members = membersOf(situation).map(({ id }) => id);
  for (const [failure, node] of failuresToTry(state)) {
    const prediction = predict(situation, actionOf(failure, node));
    if (!prediction) continue;
    // A real switchover gives the surviving site new votes, which the model does not count.
    if (prediction.blocker === 'no-quorum' && isSwitchedOver(situation)) continue;
    // With no vote to spare, a passive voter matters as much as the active node.
    const isNeededVoter = (id: string): boolean =>
      id === node || predict(situation, actionOf(failure, id))?.blocker === 'no-quorum';
    const parts = prediction.blocker === 'no-quorum' ? members.filter(isNeededVoter) : [node];
    return { id: 'next-failure', verb: failure.verb, parts, ...prediction };
  }
  return undefined;
}
