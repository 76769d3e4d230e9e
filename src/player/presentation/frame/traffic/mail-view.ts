import type { Fraction } from '../display-status.ts';

/** Mail that is travelling from Hub Transport to the mailbox server. */
export interface DeliveryView {
  readonly source: 'new' | 'queue' | 'dumpster';
  readonly messages: number;
  readonly progress: Fraction;
}

export interface HubTransportView {
  /** The number of messages that are waiting for their first delivery. */
  readonly queued: number;
  /** The number of messages in the transport dumpster. Null if the design does not use it. */
  readonly dumpster: number | null;
  /** True if the dumpster drops its oldest message for each new one. */
  readonly isDumpsterFull: boolean;
  /** True if the main site's Hub Transport server was lost with that site, and has not returned. */
  readonly isLost: boolean;
  /** True while no Hub Transport server accepts mail, so the queue is at the sending servers. */
  readonly isAtSenders: boolean;
}

export interface MailView {
  readonly hub: HubTransportView;
  readonly delivery: DeliveryView | null;
  /** The numbers of messages that have been delivered late, and permanently lost. */
  readonly late: number;
  readonly lost: number;
}
