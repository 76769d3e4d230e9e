// What a verb means to the code that explains a run. `verbs.ts` has the traits of each verb.

/** The kinds of fault, in repair order. A server starts only after the parts that it needs work. */
export const FAULT_KINDS = [
  'site',
  'connection',
  'device',
  'startup',
  'disk-full',
  'missing-log',
  'server',
  'membership',
  'process',
  'files',
  'offline',
  'deletion',
  'replication',
  'reseed',
  'dirty',
  'disk-filling',
  'backup',
  'outside',
] as const;

export type FaultKind = (typeof FAULT_KINDS)[number];

/** Builds a clause about the parts that `names` lists. */
export type Clause = (names: string) => string;

/** A fault that exists now, such as `NODE1 is powered off`. */
export interface Diagnosis {
  readonly kind: FaultKind;
  readonly clause: Clause;
}

interface CommonTraits {
  /** Names the action as the cause of an outage. The past tense suits one part or several. */
  readonly cause?: Clause | null;
  /** For a target of the wrong kind, an error message suggests other verbs of the same family. */
  readonly family?: 'stop' | 'start';
  /** True if the action is either planned or a response to a fault, depending on the state. */
  readonly isPlannedOrResponse?: true;
  /** True if a scripted run that starts with the action is not offered as a failure. */
  readonly isRoutine?: true;
  /** True if the player leaves the action to the reader when it follows a scripted failure. */
  readonly isLeftToReader?: true;
}

/** Breaks or stops a part. */
interface FaultTraits<Verb> extends CommonTraits {
  readonly role: 'fault';
  /** Null if an ending does not name the action. */
  readonly cause: Clause | null;
  /** The verb that usually removes the fault. */
  readonly repairedBy: Verb;
}

/** Removes a fault. */
interface RepairTraits extends CommonTraits {
  readonly role: 'repair';
  /** The fault that a part has while it offers the verb's button. Null if the button implies none. */
  readonly diagnosis: Diagnosis | null;
  readonly repairsHardware?: true;
}

/** Restores the service, but leaves the fault. */
interface WorkaroundTraits extends CommonTraits {
  readonly role: 'workaround';
  /** True if the service continues on another copy or server. */
  readonly switchesOver: boolean;
  /** True if the action gives up a copy, a server or the replication between them. */
  readonly givesUpRedundancy: boolean;
}

/** Ordinary work by users or administrators, which leaves nothing to repair. */
interface OperationTraits extends CommonTraits {
  readonly role: 'operation';
}

/** The traits that a verb must declare, which depend on its role. */
export type DeclaredTraits<Verb> =
  | FaultTraits<Verb>
  | RepairTraits
  | WorkaroundTraits
  | OperationTraits;

type OptionalTraits<Traits> = Partial<Omit<Traits, 'role'>>;

/** The traits of any verb. Those of the other roles are undefined. */
export type VerbTraits<Verb> = Pick<DeclaredTraits<Verb>, 'role'> &
  OptionalTraits<FaultTraits<Verb>> &
  OptionalTraits<RepairTraits> &
  OptionalTraits<WorkaroundTraits>;
