import type { Fraction, DisplayStatus } from './display-status.ts';

/** The heartbeats from one node to another. */
export interface OneWayHeartbeatView {
  readonly flows: boolean;
  /** A heartbeat’s progress between the nodes, from 0 to 1. Null between heartbeats. */
  readonly beat: Fraction | null;
  /** True if the heartbeat is received. Otherwise it fades out halfway. */
  readonly arrives: boolean;
  /** True just after a heartbeat was missed. */
  readonly misses: boolean;
}

/** The connection of a node to a network that several nodes share. */
export interface NodeConnectionView {
  /** True if the node's heartbeats reach the network. */
  readonly isHeard: boolean;
  /** A heartbeat’s progress to the network, from 0 to 1. Null between heartbeats. */
  readonly beat: Fraction | null;
}

/** The heartbeat status of a network, as its nodes see it. */
export interface HeartbeatView {
  readonly network: string;
  readonly name: string;
  readonly tone: DisplayStatus;
  /** The state in words, such as `Heartbeat every 1.2 s`. */
  readonly word: string;
  /** True if the network itself is up. */
  readonly whole: boolean;
  /** In a two-node cluster, the heartbeats in each direction. Empty for larger clusters. */
  readonly lanes: readonly OneWayHeartbeatView[];
  /** One connection for each node, in the order of the nodes. */
  readonly taps: readonly NodeConnectionView[];
  /** The number of missed heartbeats. At `limit`, the node is declared down. */
  readonly missed: number;
  readonly limit: number;
}
