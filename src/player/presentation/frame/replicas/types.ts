import type { DisplayStatus } from '../display-status.ts';

export interface ReplicaView {
  /** The name of the replica's server. */
  readonly id: string;
  /** The display style of the replica. `still` means that it is not responding. */
  readonly look: 'primary' | 'secondary' | 'resolving' | 'still';
  readonly word: string;
  /** True while the replica's server boots. */
  readonly isStarting?: true;
  /** The ID of the SQL Server instance. */
  readonly instance: string;
  readonly mode: 'synchronous' | 'asynchronous';
  /** The state of the replica's copy of the databases. */
  readonly data: { readonly tone: DisplayStatus; readonly word: string };
}

/** A replication link from the primary to another replica. `from` and `to` are replica indexes. */
export interface ReplicationLinkView {
  readonly from: number;
  readonly to: number;
  /** `waits` means that commits are blocked until this replica hardens them. */
  readonly state: 'flows' | 'waits' | 'off';
  /** True for synchronous commit. */
  readonly isAnswered: boolean;
}

/** A dial that counts down a timeout. */
export interface TimeoutCountdownView {
  readonly id: 'lease' | 'session' | 'heartbeat' | 'health';
  readonly name: string;
  /**
   * `rests`: no outage yet. `goes`: healthy. `idle`: nothing to monitor. `runs`: counting down.
   * `unheard`: its server is frozen. `rang`: expired. `decides`: expired and removed the primary
   * role.
   */
  readonly look: 'rests' | 'goes' | 'idle' | 'runs' | 'unheard' | 'rang' | 'decides';
  readonly says: string;
  /** The server that the dial is drawn beside. Null for the heartbeat, which watches the network. */
  readonly node: string | null;
  /** The remaining time in whole seconds. `left` is the same time as a fraction of the dial. */
  readonly seconds: number;
  readonly left: number;
}

/** An availability group: its replicas, replication links and timeouts. */
export interface ReplicasView {
  /** The index of the replica that owns the availability group, or that owned it last. */
  readonly on: number;
  readonly takesWrites: boolean;
  readonly replicas: readonly ReplicaView[];
  readonly wires: readonly ReplicationLinkView[];
  /** The progress of the animated commits along the replication links, from 0 to 1. */
  readonly commitProgress: number;
  readonly timeouts: readonly TimeoutCountdownView[];
  /** A headline about write availability, and a detail line. */
  readonly status: readonly [string, string];
}
