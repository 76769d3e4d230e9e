import type { LogContent, DataLoss } from '#model';

/**
 * The state of a log file in one database copy.
 *
 * The file exists if it is `safe` (in both copies), `inspected` (copied, but not yet replayed),
 * `at-risk` (only in this copy), `open` (being written), `damaged`, `lost` (not copied before a
 * failover) or `discarded` (just deleted for that reason).
 *
 * It is absent if it is `copying`, `missing` (in the copy queue), `unclosed` (still open in the
 * active copy) or `never-copied` (lost in a failover).
 */
type LogFileState =
  | 'safe'
  | 'inspected'
  | 'at-risk'
  | 'open'
  | 'damaged'
  | 'lost'
  | 'discarded'
  | 'copying'
  | 'missing'
  | 'unclosed'
  | 'never-copied';

/** The data that a failure of the active copy would lose, or has lost. */
export interface DataLossView {
  readonly caption: string;
  /** Null if nothing is lost or the loss is unknown. */
  readonly loss: DataLoss | null;
  /** True if the loss has happened, and false or absent if it is only possible. */
  readonly isLost?: boolean;
  /** True while the transport dumpster has yet to redeliver the missing mail. */
  readonly awaitsRedelivery?: boolean;
}

export interface LogFileView extends LogContent {
  readonly state: LogFileState;
}

/** One transaction log generation and its file in each copy (null if none is expected there). */
export interface LogGenerationView {
  readonly log: number;
  readonly files: readonly (LogFileView | null)[];
  /** `diverged` means that the two copies have different logs of this generation. */
  readonly transfer: 'copying' | 'diverged' | null;
  /** True if only one copy has the data. */
  readonly isAtRisk: boolean;
}

/** The logs of an LCR server or a CCR cluster, with one column for each database copy. */
export interface LogShippingView {
  /** The column of the active copy. In CCR, this is also the index of its node. */
  readonly activeIndex: number;
  readonly generations: readonly LogGenerationView[];
  /** For each column, a note such as "+3 queued" about logs that are not drawn. */
  readonly notes: readonly string[];
  /** True while a log is being copied and inspected. The model times both steps as one. */
  readonly isCopying: boolean;
  readonly isReplaying: boolean;
  /** The number of logs that the former active node wrote but never shipped. */
  readonly lostLogs: number;
  readonly hasDiverged: boolean;
}
