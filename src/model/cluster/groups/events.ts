/** The data of a group move event. `wanted` says whether the group should end up online. */
interface Move {
  readonly group: string;
  readonly from: string;
  readonly to: string;
  readonly wanted: 'online' | 'offline' | 'failed';
}

/** The way in which a resource failure was detected. */
export type FailureDetection =
  | 'poll'
  | 'reservation'
  | 'access'
  | 'attempt'
  | 'time-out'
  | 'damage'
  | 'lease'
  | 'health';

export interface GroupEvents {
  'group-taken': { group: string; from: string; to: string };
  'move-started': Move;
  'failover-started': { group: string; resource: string; from: string; to: string };
  'failback-started': Move;
  'group-moved': Move;
  'group-failed': {
    group: string;
    resource: string;
    /** `used-up`: the group reached its failover limit. `no-member`: no node is eligible. */
    obstacle: 'used-up' | 'no-member';
  };
  /**
   * A group stays offline because its owner is paused, or is down and no other node can take over.
   * The node lists are space-separated.
   */
  'group-left-offline': {
    group: string;
    owner: string;
    paused: string;
    /** The nodes that are not possible owners. */
    barred: string;
  };
  'group-brought-online': { group: string };
  'group-taken-offline': { group: string };
}

export interface ResourceEvents {
  'resource-going-online': { resource: string; node: string; attempt: number };
  'resource-online': { resource: string; node: string; tookMs: number };
  'resource-going-offline': { resource: string; node: string };
  'resource-offline': { resource: string; node: string };
  /** `how` is the way in which the failure was detected. */
  'resource-failed': { resource: string; node: string; failures: number; how: FailureDetection };
  /** The cluster retries a failed resource some time after its restarts and failovers ran out. */
  'resource-retried': { resource: string };
  'resource-brought-online': { resource: string };
  'resource-taken-offline': { resource: string };
  /** The resource's process has crashed. The cluster has not detected this yet. */
  'resource-crashed': { resource: string; node: string };
  'resource-hung': { resource: string; node: string };
  /** The resource's health check has hung. The resource itself keeps working. */
  'check-hung': { resource: string; node: string };
  /** The node's resource host process is terminated because a health check did not return. */
  'resource-host-ended': {
    node: string;
    resource: string;
    waitedMs: number;
    /** True if the resource was running in a separate process. */
    isAlone: boolean;
  };
  /** An administrator stopped the service without using the cluster tools. */
  'resource-stopped-outside': { resource: string; node: string };
  'resource-started-outside': { resource: string; node: string };
}

declare module '../../subsystem.ts' {
  interface EventPayloads extends GroupEvents, ResourceEvents {}
}
