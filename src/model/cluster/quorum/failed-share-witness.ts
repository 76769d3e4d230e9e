import { getById } from '#helpers';
import type { EventId } from '../../core/kernel/value-with-cause.ts';
import { firstTickAtOrAfter, type Instant } from '../../core/kernel/instant.ts';
import { checkStateHasValue, type ConditionResult } from '../../core/kernel/rule.ts';
import { getQuorumConfig, type Plan } from '../../core/scenario/plan.ts';
import { isWindows2008OrLater } from '../../core/scenario/windows-versions.ts';
import type { ReadContext, Node, RunContext } from '../../subsystem.ts';
import { getGroupState, partitionOf, partitionOfNodes } from '../partition.ts';
import { usesRemoteWitness } from '../../core/witnesses/index.ts';
import type { Partition } from '../state.ts';

/**
 * True if the file share witness is a core cluster resource, which can be left failed. Windows
 * Server 2003 contacts the share only when it needs the vote (KB 921181).
 */
export function isWitnessAClusterResource({ scenario, quorum }: Plan): boolean {
  return usesRemoteWitness(quorum?.model) && isWindows2008OrLater(scenario.profile);
}

/** Returns the node that monitors the file share witness, normally the Cluster Group's owner. */
export function nodeMonitoringShareWitness({ plan, world }: ReadContext): Node | null {
  const { group } = getQuorumConfig(plan);
  const id = group ? getGroupState(world, group).owner.value : world.witnessHolder.value;
  return id === null ? null : getById(world.nodes, id);
}

/** Returns the next retry time of a failed file share witness, or null if it has not failed. */
export function nextWitnessRetryTime(
  plan: Plan,
  { witnessState, witnessStateAt }: Partition,
  from: Instant,
): Instant | null {
  if (witnessState.value !== 'failed') return null;
  const period = plan.scenario.parameters.witnessRetryPeriod;
  const base = witnessStateAt + period;
  return firstTickAtOrAfter({ base, period }, Math.max(from, base));
}

/** Holds if the witness resource has failed. It then has no vote, even if it is reachable. */
export function isWitnessResourceFailed(
  { world }: ReadContext,
  nodes: readonly Node[],
): ConditionResult {
  return checkStateHasValue(partitionOfNodes(world, nodes).witnessState, 'failed');
}

/**
 * Clears the witness's failed state once no member is running, so that a newly formed cluster tries
 * the file share again (assumption). A frozen node does not count as running.
 */
export function clearWitnessFailureIfClusterDown(
  context: RunContext,
  node: Node,
  cause: EventId,
): void {
  const { world } = context;
  const hasRunningMember = world.nodes.some(
    ({ service, system, partition }) =>
      partition === node.partition &&
      system.value !== 'hung' &&
      (service.value === 'running' || service.value === 'hung'),
  );
  if (isWitnessResourceFailed(context, [node]).holds && !hasRunningMember)
    partitionOf(world, node.partition).witnessState = { value: 'there', cause };
}
