import type { ValueWithCause } from '../../core/kernel/value-with-cause.ts';
import type { FailureRecord } from '../state.ts';

/** An unexpected removal of a node from the cluster, after missed heartbeats. */
export interface UnexpectedNodeRemoval extends FailureRecord {
  /** The member that logged the removal. */
  readonly by: string;
  /** True once the member that logged the removal is known to have kept quorum. */
  readonly isCounted: boolean;
}

declare module '../../subsystem.ts' {
  interface Node {
    departures: readonly UnexpectedNodeRemoval[];
    /** True while the node is not allowed to join. */
    quarantine: ValueWithCause<boolean>;
  }
  interface EventPayloads {
    /** A node is quarantined after leaving the cluster repeatedly. Logged as event 1672. */
    'node-quarantined': { node: string; departures: number; forMs: number };
    'quarantine-ended': { node: string };
    /** An administrator ends the quarantine early and starts the cluster service. */
    'quarantine-cleared': { node: string };
  }
  interface Tasks {
    'departures-counted': true;
    'quarantine-ends': true;
  }
}
