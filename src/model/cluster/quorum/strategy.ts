import type { ValueWithCause, EventId } from '../../core/kernel/value-with-cause.ts';
import type { PeriodicSchedule } from '../../core/kernel/instant.ts';
import type { ConditionResult, Rule } from '../../core/kernel/rule.ts';
import type { Node, RunContext } from '../../subsystem.ts';
import type { ServiceStartContext } from '../membership/joining.ts';
import { getResponsiveMembers } from '../membership/members.ts';
import { canServicesCommunicate } from '../membership/heartbeat-delivery.ts';

/**
 * Decides which partition stays online when a cluster splits. The membership code calls this
 * interface without knowing the quorum model.
 */
export interface QuorumStrategy {
  /** Starts the quorum decision for members that have regrouped. */
  readonly beginDecision: (
    context: RunContext,
    leader: Node,
    members: readonly Node[],
    because: readonly EventId[],
  ) => void;
  /** The rule under which a node that finds no members may form a cluster. */
  readonly formRule: Rule<ServiceStartContext>;
  /** Forms the cluster. `cause` is the event in which the cluster service started. */
  readonly form: (context: RunContext, node: Node, cause: EventId) => void;
  /** Called when a member has announced that it is leaving, so no failure detection is needed. */
  readonly memberLeft: (context: RunContext, departedNode: Node, cause: EventId) => void;
  /** Called when a hung node resumes. It may have lost quorum in the meantime. */
  readonly memberResumed: (context: RunContext, node: Node) => void;
  /** Returns the nodes that must stop when `node` loses the quorum disk, or null if none must. */
  readonly nodesToStopOnDiskLoss: (context: RunContext, node: Node) => readonly Node[] | null;
}

/** A disk or file share that provides a tie-breaking vote. */
export interface WitnessProtocol {
  readonly witnessId: (context: RunContext) => string;
  /** Holds if the node can reach the witness. */
  readonly isReachable: (context: RunContext, node: Node) => ConditionResult;
  /** Returns the schedule on which the cluster checks the witness. */
  readonly checkSchedule: (context: RunContext) => PeriodicSchedule;
  /** Holds if the witness would vote for a node that forms a cluster now. */
  readonly votesFor: (context: RunContext, node: Node) => ConditionResult;
  /** Returns the node that holds the witness's vote. */
  readonly holder: (context: RunContext) => ValueWithCause<string | null>;
  /** True if nodes must arbitrate for the vote each time; false if its holder keeps it. */
  readonly arbitratesEachTime: boolean;
  /** Starts arbitration for the witness, on behalf of members that need its vote for a majority. */
  readonly beginArbitration: (
    context: RunContext,
    leader: Node,
    members: readonly Node[],
    cause: EventId,
  ) => void;
}

/** Returns the members that hear of a node's departure, and are not in a regroup or quorum decision. */
export function otherAvailableMembers(context: RunContext, departedNode: Node): readonly Node[] {
  return getResponsiveMembers(context, departedNode.partition).filter(
    (node) =>
      node !== departedNode &&
      node.membershipStage.value === 'settled' &&
      canServicesCommunicate(context, departedNode, node).holds,
  );
}
