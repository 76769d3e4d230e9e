import type { LogEvidenceKey } from '../evidence-keys.ts';

/**
 * How much a message explains, from most to least:
 * - `root`: an underlying fault, such as a full disk.
 * - `failure`: a specific failure that an underlying fault can lead to, such as a full log.
 * - `effect`: a failure that many faults lead to, such as an expired lease.
 * - `warning`: a problem that often persists for months without causing an outage.
 * - `status`: a state that is not a fault, such as a copy that is being seeded.
 * - `listing`: command output that only the reader can judge.
 * - `reading`: a result that is not a fault. Its title says only what was read, because pasted
 *   text cannot prove that a system is healthy.
 */
export const LEVELS = [
  'root',
  'failure',
  'effect',
  'warning',
  'status',
  'listing',
  'reading',
] as const;

export interface Source {
  readonly title: string;
  readonly url: string;
}

/** An article section with steps. Its URL starts at the site's root. */
export interface Procedure extends Source {
  /** By default, the steps are for Exchange 2007. */
  readonly isForDag?: boolean;
}

/** A cause that a log message names outright. In its texts, backticks enclose code. */
export interface StatedCause {
  readonly level: (typeof LEVELS)[number];
  /** Matches the message in lower case on one line. An ellipsis stands for any short text. */
  readonly message?: RegExp;
  /** Matches a similar message that has a different cause, in lower case on one line. */
  readonly unless?: RegExp;
  /** The SQL Server error numbers that identify the cause in any language. */
  readonly errors?: readonly number[];
  /** The numbers of the database engine (ESE) errors that identify the cause, by name without `JET_err`. */
  readonly eseErrors?: Readonly<Record<string, number>>;
  /** The other error codes that `message` matches, as readers search for them. */
  readonly codes?: readonly string[];
  /** The checks of Test-ReplicationHealth that identify the cause if they do not pass. */
  readonly healthChecks?: readonly string[];
  /** The event IDs and other evidence that identify the cause. */
  readonly evidenceKeys?: readonly LogEvidenceKey[];
  /** The Exchange copy statuses that identify the cause, as Exchange prints them. */
  readonly copyStatuses?: readonly string[];
  readonly title: string;
  /** Replaces the title if the log gives the length of a queue. */
  readonly titleWithQueue?: (length: string) => string;
  readonly meaning: string;
  readonly nextStep: string;
  readonly procedures?: readonly Procedure[];
  /** Missing only if the finding makes no claim about a product. */
  readonly source?: Source;
  /** The reference for a product version that `source` does not cover. */
  readonly otherSource?: Source;
  /** The slug of the simulated symptom that shows this cause. */
  readonly symptom?: string;
  /**
   * The symptoms to list before `symptom` if a node also lost quorum. If they match the log equally
   * well, the earlier one ranks higher.
   */
  readonly symptomsOnQuorumLoss?: readonly string[];
  /** The slugs of the more urgent causes that come before this one, whatever their level. */
  readonly yieldsTo?: readonly string[];
  /** True if a requested stop or restart also produces the message. */
  readonly followsStop?: boolean;
  /** True if the message is logged only after the server has restarted. */
  readonly isLoggedAfterRestart?: boolean;
}

export const isFault = (cause: StatedCause | undefined): boolean =>
  cause !== undefined && LEVELS.indexOf(cause.level) <= LEVELS.indexOf('warning');

/** Causes by their slug. Within a level, an earlier cause outranks a later one. */
export type StatedCauses = Readonly<Record<string, StatedCause>>;
