// Internal types that earlier releases exported by accident, as they were in release bc834ba9.
// An overload keeps a signature from an earlier release.
// No public function accepts or returns them, and the functions and constants exist only as types.
// Do not update this file when the internals change. It imports only types that the public API uses.
import type {
  Action,
  ClusterComponent,
  ClusterComponentKind,
  ClusterGroup,
  ClusterResource,
  ConditionResult,
  CopyStatus,
  DataLoss,
  DatabaseCopy,
  DatabaseFiles,
  Disk,
  DiskDefinition,
  EventId,
  EventKind,
  EventOf,
  EventPayloads,
  ExchangeWorld,
  Execution,
  Instant,
  LogContent,
  LogNumber,
  LogStream,
  MailCount,
  MembershipStage,
  Milliseconds,
  Node,
  NodeHardware,
  Parameters,
  Partition,
  PassiveCopy,
  PhysicalDisk,
  Plan,
  Profile,
  QuorumModel,
  Refusal,
  ReplicaDefinition,
  ReplicationType,
  ReplicationWorld,
  ResolvedPassiveCopy,
  ResolvedResource,
  ResolvedResourceGroup,
  ResourceType,
  Run,
  Scenario,
  ScheduledTaskTarget,
  Sentence,
  SimulationEvent,
  SingleTargetAction,
  StorageGroup,
  Tasks,
  TimedAction,
  Try,
  World,
  formatDuration,
  parseDuration,
} from '#model';
import type {
  Interval,
  NodeActivity,
  Outcome,
  PhaseKey,
  ServiceStatus,
  Timeline,
  TimelineCaption as NarratedEvent,
  TimelineStep,
  TimelineStepKind,
} from '#presentation';

/** @deprecated */
export declare function actionsOf(plan: Plan, scriptedRun: Pick<Try, 'do'>): TimedAction[];
/** @deprecated */
export declare function activityOf(plan: Plan, world: World, node: string): NodeActivity;
/** @deprecated */
export declare function add(history: History, cursor: Instant, action: TimedAction): History;
/** @deprecated */
export declare function add(
  history: History,
  cursor: Instant,
  ...actions: readonly TimedAction[]
): History;
/** @deprecated */
export interface BeltView {
  readonly writer: number;
  readonly on: number;
  readonly motion: 'moves' | 'stands' | 'replays' | 'ended';
  readonly isFed: boolean;
  readonly waiting: number;
  readonly ages: readonly string[];
  readonly bundles: readonly BundleView[];
  readonly purges: readonly number[];
  readonly usable: number;
  readonly onlyThere: number;
  readonly pile: readonly BundleView[];
  readonly isPurgeThere: boolean;
  readonly databases: readonly (DatabaseView | null)[];
  readonly words: string;
}
/** @deprecated */
export interface Branch extends Run {
  readonly seenUntil: Instant;
  readonly from: { readonly branch: number; readonly at: Instant } | null;
  readonly isTold?: true;
}
/** @deprecated */
export interface BrickView {
  readonly id: string;
  readonly label: string;
  readonly tone: Tone;
  readonly word: string;
  readonly done: Fraction | null;
  readonly below: Fraction;
  readonly lock: LockView | null;
  readonly place: readonly [number, number, number, number];
}
/** @deprecated */
export interface BundleView {
  readonly number: number;
  readonly from: number;
  readonly to: number;
}
/** @deprecated */
export declare const cableId: (node: string, network: string) => string;
/** @deprecated */
export declare function canAccess(
  plan: Plan,
  world: World,
  node: NodeHardware,
  disk: PhysicalDisk,
): ConditionResult;
/** @deprecated */
export declare function canActivate(copyContext: Scene): boolean;
/** @deprecated */
export declare function canMount(
  readContext: ReadContext,
  database: ResolvedResource,
  node: Node,
  partition: number,
): ConditionResult;
/** @deprecated */
export declare function canReach(
  plan: Plan,
  world: World,
  from: NodeHardware,
  to: NodeHardware,
  network: string,
): ConditionResult;
/** @deprecated */
export declare function canReadOriginal(copyContext: Scene): ConditionResult;
/** @deprecated */
export interface Card extends Pick<PartOfPicture, 'id' | 'name' | 'word'> {
  readonly definition: string;
  readonly presses: readonly Press[];
}
/** @deprecated */
export declare function cardsOf(plan: Plan, world: World, at: Instant): readonly Card[];
/** @deprecated */
export declare function chainOf(
  events: readonly SimulationEvent[],
  id: EventId,
): readonly SimulationEvent[];
/** @deprecated */
export declare function chronicleOf(execution: Execution, to: Instant): Timeline;
/** @deprecated */
export declare function claimedOwners(
  { nodes, subject }: Plan,
  world: World,
  group?: ResolvedResourceGroup,
): readonly string[];
/** @deprecated */
export declare function claimedOwnersIn(
  execution: Execution,
  to: Instant,
): readonly Interval<string>[];
/** @deprecated */
export interface ClientCount {
  readonly connected: number;
  readonly onLocalCopy: number;
  readonly waiting: number;
}
/** @deprecated */
export declare function clientKind({ scenario }: Plan, client: number): ClientKind;
/** @deprecated */
export type ClientKind = 'web' | 'online' | 'cached';
/** @deprecated */
export interface ClientsView {
  readonly count: number;
  readonly connected: number;
  readonly drawn: readonly [number, number];
}
/** @deprecated */
export interface ClockReport {
  readonly id: 'lease' | 'session' | 'heartbeat' | 'health';
  readonly allowance: Milliseconds;
  readonly left: Milliseconds | null;
  readonly rangAt: Instant | null;
  readonly isHeard: boolean;
}
/** @deprecated */
export declare function clocksAt(
  plan: Plan,
  world: World,
  at: Instant,
  node?: string,
): readonly ClockReport[];
/** @deprecated */
export declare function closedAt(stream: LogStream, log: LogNumber): Instant;
/** @deprecated */
export declare function commandFor({ plan, actions }: Run): string;
/** @deprecated */
export declare function complete(scenario: DeepPartial<Scenario>): Scenario;
/** @deprecated */
export interface ConditionView {
  readonly words: string;
  readonly short: string;
  readonly activity: string;
  readonly state: 'done' | 'pending' | 'open';
}
/** @deprecated */
export declare function copiesOf(
  { databaseCopies }: World,
  database: number,
): readonly DatabaseCopy[];
/** @deprecated */
export declare function copyIn(
  { copies }: ReplicationWorld,
  { number }: ResolvedPassiveCopy,
): PassiveCopy;
/** @deprecated */
export interface CopyReport extends DataLoss {
  readonly copyStatus: CopyStatus;
  readonly copyQueue: number;
  readonly replayQueue: number;
  readonly changesAtRisk: number | null;
  readonly openLog: number;
  readonly acted: 'administrator' | 'cluster' | null;
  readonly reseed: 'none' | 'incremental' | 'full';
  readonly replayAtMount: number;
  readonly oldLogsDeleted: boolean;
  readonly purgeInCopyLogs: boolean;
  readonly purgeInCopyDatabase: boolean;
}
/** @deprecated */
export interface CopyView extends Pick<StorageGroupCopyView, UnchangedCopyFields> {
  readonly logs: readonly LogReport[];
  readonly earlier: number;
  readonly isThere: boolean;
  readonly original: SetOfDisks;
  readonly copy: SetOfDisks;
  readonly canActivate: boolean;
  readonly ifLogsDied: DataLoss | null;
  readonly ifDatabaseDied: DataLoss | null;
  readonly pair: PairView | null;
  readonly belt: BeltView | null;
}
/** @deprecated */
export declare function couldRecover(plan: Plan, files: DatabaseFiles, at: Instant): boolean;
/** @deprecated */
export declare function countClients(plan: Plan, world: World, at: Instant): ClientCount;
/** @deprecated */
export declare function countMail(plan: Plan, world: ExchangeWorld, at: Instant): MailCount;
/** @deprecated */
export declare function countMail(plan: Plan, world: MailWorld, at: Instant): MailCount;
/** @deprecated */
export declare class Course {
  private readonly state;
  private constructor();
  static of(plan: Plan): Course;
  static from(execution: Execution, at: Instant): Course;
  copy(): Course;
  dropOccurrences(): void;
  get next(): Instant | undefined;
  get at(): Instant;
  get world(): World;
  get occurrences(): readonly SimulationEvent[];
  goOn(until: Instant): void;
  perform(action: Action, at: Instant): Refusal | null;
}
/** @deprecated */
export declare function currentBranch({ branches, current }: History): Branch;
/** @deprecated */
export declare function databasesView(plan: Plan, world: World, at: Instant): DatabasesView | null;
/** @deprecated */
export interface DatabasesView {
  readonly rows: readonly {
    readonly id: string;
    readonly owners: number;
    readonly copies: readonly {
      readonly id: string;
      readonly look: CopyDisplayState;
      readonly word: string;
    }[];
  }[];
  readonly words: readonly [string, string];
  readonly tone: Tone;
}
/** @deprecated */
export interface DatabaseView {
  readonly age: string;
  readonly isStopped: boolean;
  readonly mailboxes: readonly { readonly name: string; readonly isGone: boolean }[];
}
/** @deprecated */
export declare function deciderName(plan: Plan, id: string): string;
/** @deprecated */
export declare function decisionIn(execution: Execution): NarratedEvent | undefined;
/** @deprecated */
export declare function decisionIn(run: ToldRun): NarratedEvent | undefined;
/** @deprecated */
export interface DialView {
  readonly id: 'lease' | 'session' | 'heartbeat' | 'health';
  readonly name: string;
  readonly look: 'rests' | 'goes' | 'idle' | 'runs' | 'unheard' | 'rang' | 'decides';
  readonly says: string;
  readonly seconds: number;
  readonly left: number;
}
/** @deprecated */
export interface Difference {
  readonly headline: string;
  readonly dataLoss?: string;
  readonly names: readonly [string, string];
  readonly waits: readonly [readonly Wait[], readonly Wait[]];
  readonly seconds: readonly [number | null, number | null];
  readonly shared: readonly SharedStep[];
  readonly rows: readonly DifferenceRow[];
  readonly sum: DifferenceRow | null;
}
/** @deprecated */
export declare function differenceOf(
  runs: readonly [ToldRun, ToldRun],
  originalPlan: Plan,
): Difference;
/** @deprecated */
export interface DifferenceRow {
  readonly seconds: number | null;
  readonly amount: string;
  readonly text: string;
  readonly more: string;
  readonly seen: { readonly from: Milliseconds; readonly to: Milliseconds } | null;
}
/** @deprecated */
export declare function diskName(plan: Plan, id: string): string;
/** @deprecated */
export declare function disksHolding(
  { plan, world }: ReadContext,
  database: ResolvedResource,
  fileKind: 'database' | 'logs',
): readonly number[];
/** @deprecated */
export interface DiskView {
  readonly id: string;
  readonly letter: string;
  readonly holds?: DiskDefinition['holds'];
  readonly tone: Tone;
  readonly room: RoomView | null;
}
/** @deprecated */
export declare const DOCUMENTED: Readonly<Record<number, string>>;
/** @deprecated */
export declare const DOCUMENTED_FOR_2003: Readonly<Record<number, string>>;
/** @deprecated */
export declare function draw(seed: number, stream: string, index: number): number;
/** @deprecated */
export declare function drawBelow(
  limit: number,
  seed: number,
  stream: string,
  index: number,
): number;
/** @deprecated */
export type DrawReplicas = ReplicaRenderer;
/** @deprecated */
export declare function durationOf<Value extends string>(
  intervals: readonly Interval<Value>[],
  values: readonly Value[],
  until: Instant,
): Milliseconds;
/** @deprecated */
export declare function eventsFor(
  event: SimulationEvent,
  profile: Profile,
  plan?: Plan,
): readonly number[];
/** @deprecated */
export declare function fewerSteps(steps: readonly TimelineStep[]): readonly TimelineStep[];
/** @deprecated */
export declare function filesOf(
  { databases }: ExchangeWorld,
  { databaseNumber }: ResolvedResource,
): DatabaseFiles;
/** @deprecated */
export interface FileView extends LogContent {
  readonly state:
    | 'safe'
    | 'once'
    | 'open'
    | 'lost'
    | 'discarded'
    | 'copying'
    | 'missing'
    | 'unclosed';
}
/** @deprecated */
export declare function firstTickFrom({ base, period }: PeriodicSchedule, at: Instant): Instant;
/** @deprecated */
export interface Following {
  readonly group: StorageGroup;
  readonly copy: PassiveCopy;
  readonly kind: ReplicationType;
  readonly parameters: Parameters;
  readonly damaged: {
    readonly log: LogNumber;
    readonly since: EventId;
    readonly isMissing: boolean;
  } | null;
}
/** @deprecated */
export declare function followingIn({ plan, world, copy }: Scene): Following;
/** @deprecated */
export declare function formatSize(bytes: number): string;
/** @deprecated */
export declare function formOf(verb: string): string;
/** @deprecated */
export interface Frame extends Omit<InternalFrame, 'copy' | 'definitions'> {
  readonly copy: CopyView | null;
}
/** @deprecated */
export declare function frameOf(
  execution: Execution,
  timeline: Timeline,
  world: World,
  at: Instant,
): InternalFrame;
/** @deprecated */
export declare function freeOn(readContext: ReadContext, disk: Disk, at: Instant): number;
/** @deprecated */
export declare function fullAt(readContext: ReadContext, disk: Disk, at: Instant): Instant | null;
/** @deprecated */
export declare const GOING_ON: Readonly<Record<QuorumModel, readonly FailoverPrecondition[]>>;
/** @deprecated */
export declare function groupIn(
  { groups }: Partition,
  { number }: ResolvedResourceGroup,
): ClusterGroup;
/** @deprecated */
export interface HandoverView {
  readonly from: number;
  readonly done: Fraction;
}
/** @deprecated */
export declare function hasCopyDisks(copyContext: Scene): ConditionResult;
/** @deprecated */
export declare const hasDatabases: ({ movingDatabases }: Plan) => boolean;
/** @deprecated */
export declare function hasMissedChange(plan: Plan, node: Node): boolean;
/** @deprecated */
export declare function hasNetwork(
  plan: Plan,
  world: World,
  node: NodeHardware,
  network: string,
): ConditionResult;
/** @deprecated */
export declare function hasPurged(
  readContext: ReadContext,
  copy: DatabaseCopy,
  at: Instant,
): boolean | null;
/** @deprecated */
export declare const hasReplicas: ({ scenario }: Plan) => boolean;
/** @deprecated */
export declare function heartbeatsPass(
  context: ReadContext,
  from: Node,
  to: Node,
  network: string,
): ConditionResult;
/** @deprecated */
export interface HeartbeatView {
  readonly network: string;
  readonly name: string;
  readonly tone: Tone;
  readonly word: string;
  readonly whole: boolean;
  readonly lanes: readonly LaneView[];
  readonly taps: readonly TapView[];
  readonly missed: number;
  readonly limit: number;
}
/** @deprecated */
export interface History {
  readonly branches: readonly Branch[];
  readonly current: number;
}
/** @deprecated */
export declare function hostingPart(
  { subject }: Plan,
  world: World,
  group?: ResolvedResourceGroup,
): Partition;
/** @deprecated */
export interface IdentityView {
  readonly group: string;
  readonly name: string;
  readonly address: string;
  readonly place: number;
  readonly isHeld: boolean;
  readonly isUp?: boolean;
  readonly reach: Fraction;
  readonly callers: Fraction;
}
/** @deprecated */
export declare const INVARIANTS: readonly Invariant[];
/** @deprecated */
export declare function isConnected(plan: Plan, world: World, client: number, at: Instant): boolean;
/** @deprecated */
export declare function isCountedAgain({ scenario, quorum }: Plan): boolean;
/** @deprecated */
export declare function isLarge(plan: Plan): boolean;
/** @deprecated */
export declare function isLocked(plan: Plan, { nodes, witnessHolder }: World): boolean;
/** @deprecated */
export declare function isSince2008(profile: Profile): boolean;
/** @deprecated */
export declare function isSince2016(profile: Profile): boolean;
/** @deprecated */
export declare function isSound({ files }: PassiveCopy): boolean;
/** @deprecated */
export declare const isState: (name: ReadingName) => boolean;
/** @deprecated */
export declare const joinReplicas: (how: ReplicaRenderer) => void;
/** @deprecated */
export declare function keeperOf(copyContext: Scene): Node;
/** @deprecated */
export declare function kindsFor(verb: string): readonly ClusterComponentKind[];
/** @deprecated */
export interface LaneView {
  readonly flows: boolean;
  readonly beat: Fraction | null;
  readonly arrives: boolean;
  readonly misses: boolean;
}
/** @deprecated */
export declare function lastLogFor(
  copyContext: Scene,
  at: Instant,
  copiesLastLogs?: boolean,
): { readonly log: LogNumber; readonly why: ConditionResult; readonly damaged: LogNumber | null };
/** @deprecated */
export declare function legible(fragment: string): string;
/** @deprecated */
export declare const LETTERS: readonly ['A', 'B'];
/** @deprecated */
export declare const LIMITS: {
  readonly occurrencesInARun: 100000;
  readonly occurrencesInAnInstant: 1000;
  readonly stepsInAnInstant: 10000;
  readonly actionsInARun: 500;
  readonly longestRun: number;
};
/** @deprecated */
export type LinkedRun =
  | {
      readonly actions: readonly TimedAction[];
      readonly at: Instant;
      readonly changed: string;
      readonly isLater: boolean;
      readonly plays: boolean;
    }
  | { readonly actions: null; readonly objection: string };
/** @deprecated */
export declare function linkFor({ plan, actions }: Run, at: Instant, name?: string): string;
/** @deprecated */
export interface LockView {
  readonly isMet: boolean;
  readonly words: string;
}
/** @deprecated */
export declare const LOG_SIZE: number;
/** @deprecated */
export declare function logAt(
  { plan }: ReadContext,
  { log, logsSince }: DatabaseCopy,
  at: Instant,
): number;
/** @deprecated */
export interface LoggedEvent {
  readonly id: number;
  readonly by: 'Windows' | 'SQL Server';
  readonly isDocumented: boolean;
  readonly word: string;
  readonly text: string;
  readonly at: Instant;
}
/** @deprecated */
export declare function loggedIn({ occurrences, run: { plan } }: Execution): readonly LoggedEvent[];
/** @deprecated */
export declare function loggedInWords({ occurrences, run: { plan } }: Execution): readonly string[];
/** @deprecated */
export interface LogReport extends LogContent {
  readonly copy: 'replayed' | 'inspected' | 'copying' | 'missing' | 'open' | 'alone';
  readonly isDamaged: boolean;
}
/** @deprecated */
export declare function lossAfter(
  { plan, world, copy }: Scene,
  lastKeptLog: LogNumber,
  at: Instant,
): DataLoss;
/** @deprecated */
export interface MailView extends Pick<BrickView, 'tone' | 'word' | 'done'> {
  readonly role?: string;
}
/** @deprecated */
export declare function momentsOf(
  execution: ExecutionWithDiagramElements,
  steps: readonly TimelineStep[],
  endsOnline: boolean,
  finalWorld: World,
): readonly NarratedEvent[];
/** @deprecated */
export declare const MOST_CHARACTERS = 2000;
/** @deprecated */
export declare function must<Value>(map: Readonly<Record<string, Value>>, key: string): Value;
/** @deprecated */
export declare function nameOf(plan: Plan, id: string): string;
/** @deprecated */
export declare function networkName(plan: Plan, id: string): string;
/** @deprecated */
export declare const NEVER = 4294967295;
/** @deprecated */
export declare function newestLogs(
  copyContext: Scene,
  at: Instant,
  logCount: number,
  upTo?: LogNumber,
): readonly LogReport[];
/** @deprecated */
export declare function newHistory(start: Instant): History;
/** @deprecated */
export declare function newHistory(plan: Plan): History;
/** @deprecated */
export declare function nextTryOf(plan: Plan, world: World, from: Instant): Instant | null;
/** @deprecated */
export interface NodeView {
  readonly id: string;
  readonly activity: NodeActivity;
  readonly tone: Tone;
  readonly word: string;
  readonly short: string;
  readonly hasPower: boolean;
  readonly plug: Fraction;
  readonly cable: WireState;
  readonly path: WireState;
  readonly signal: SignalView | null;
  readonly bricks: readonly BrickView[];
  readonly parts: readonly BrickView[];
  readonly mail: MailView | null;
  readonly strayDisks: StrayDisksView | null;
  readonly conditions: readonly ConditionView[];
  readonly note: string;
}
/** @deprecated */
export interface NumberView {
  readonly log: number;
  readonly files: readonly (FileView | null)[];
  readonly between: 'travels' | 'differs' | null;
  readonly isAlone: boolean;
}
/** @deprecated */
export declare const OF_COPIES: Partial<
  Readonly<Record<ReadingName, (report: CopyReport) => string | number>>
>;
/** @deprecated */
export declare function openLogAt(stream: LogStream, at: Instant): LogNumber;
/** @deprecated */
export declare function outagesIn(service: Timeline['service']): { from: Instant; to: Instant }[];
/** @deprecated */
export declare function outcomeAtEnd(run: ToldRun): Outcome;
/** @deprecated */
export declare function packScenario(scenario: Scenario): string;
/** @deprecated */
export interface PairPrice {
  readonly words: string;
  readonly loss: DataLoss | null;
}
/** @deprecated */
export interface PairView {
  readonly writer: number;
  readonly numbers: readonly NumberView[];
  readonly others: readonly string[];
  readonly lostLogs: number;
  readonly isWrittenAnew: boolean;
  readonly arrays: readonly string[];
  readonly price: PairPrice;
}
/** @deprecated */
export declare function partitionOf(world: World, index: number): Partition;
/** @deprecated */
export interface PartOfPicture {
  readonly id: string;
  readonly name: string;
  readonly word: string;
  readonly definition?: string;
  readonly with?: readonly string[];
}
/** @deprecated */
export declare function partsHere(
  view: Partition,
  { resources }: ResolvedResourceGroup,
): readonly ResolvedResource[];
/** @deprecated */
export declare function partsOf(scenario: Scenario): ClusterComponent[];
/** @deprecated */
export declare const pathId: (node: string, pathNumber?: number) => string;
/** @deprecated */
export declare function periodsUntilMissed({ scenario }: Plan, count: number): number;
/** @deprecated */
export declare function phaseOf(
  plan: Plan,
  world: World,
  events: readonly SimulationEvent[],
  at: Instant,
  steadyAt: Instant,
): PhaseKey;
/** @deprecated */
export declare function plainSentenceFor(plan: Plan, event: SimulationEvent): Sentence;
/** @deprecated */
export declare function playing(link: string): string;
/** @deprecated */
export declare function positionOf(replicationState: Following, at: Instant): LogPosition;
/** @deprecated */
export interface Press {
  readonly action: string;
  readonly label: string;
  readonly breaks: boolean;
  readonly isQuiet?: true;
  readonly repairs?: true;
}
/** @deprecated */
export declare function pressesFor(
  context: Omit<ButtonContext, 'part' | 'kind'>,
  part: string,
): readonly Press[];
/** @deprecated */
export interface Price extends Press {
  readonly costs: string;
  readonly isDear: boolean;
}
/** @deprecated */
export declare function pricesOf(frame: Frame): readonly Price[];
/** @deprecated */
export declare function pricesOf(frame: InternalFrame): readonly Price[];
/** @deprecated */
export declare const PROPERTIES: {
  readonly SameSubnetDelay: {
    readonly of: 'cluster';
    readonly takes: 'ms';
    readonly from: 250;
    readonly to: 2000;
  };
  readonly SameSubnetThreshold: {
    readonly of: 'cluster';
    readonly takes: 'count';
    readonly from: 3;
    readonly to: 10;
    readonly since2016: 120;
  };
  readonly CrossSubnetDelay: {
    readonly of: 'cluster';
    readonly takes: 'ms';
    readonly from: 250;
    readonly to: 4000;
  };
  readonly CrossSubnetThreshold: {
    readonly of: 'cluster';
    readonly takes: 'count';
    readonly from: 3;
    readonly to: 10;
    readonly since2016: 120;
  };
  readonly FailoverThreshold: {
    readonly of: 'group';
    readonly takes: 'count';
    readonly from: 0;
    readonly to: 4294967295;
  };
  readonly FailoverPeriod: {
    readonly of: 'group';
    readonly takes: 'ms';
    readonly from: 0;
    readonly to: 4294800000;
    readonly inHours: true;
  };
  readonly AutoFailbackType: {
    readonly of: 'group';
    readonly takes: 'failback';
    readonly from: 0;
    readonly to: 1;
  };
  readonly FailbackWindowStart: {
    readonly of: 'group';
    readonly takes: 'hour';
    readonly from: -1;
    readonly to: 23;
  };
  readonly FailbackWindowEnd: {
    readonly of: 'group';
    readonly takes: 'hour';
    readonly from: -1;
    readonly to: 23;
  };
  readonly PreferredOwners: {
    readonly of: 'group';
    readonly takes: 'nodes';
    readonly from: 0;
    readonly to: 8;
  };
  readonly PossibleOwners: {
    readonly of: 'resource';
    readonly takes: 'nodes';
    readonly from: 1;
    readonly to: 8;
  };
  readonly RestartAction: {
    readonly of: 'resource';
    readonly takes: 'restart';
    readonly from: 0;
    readonly to: 2;
  };
  readonly RestartThreshold: {
    readonly of: 'resource';
    readonly takes: 'count';
    readonly from: 0;
    readonly to: 4294967295;
  };
  readonly RestartPeriod: {
    readonly of: 'resource';
    readonly takes: 'ms';
    readonly from: 0;
    readonly to: 4294967295;
  };
  readonly RetryPeriodOnFailure: {
    readonly of: 'resource';
    readonly takes: 'ms';
    readonly from: 1;
    readonly to: 4294967295;
  };
  readonly PendingTimeout: {
    readonly of: 'resource';
    readonly takes: 'ms';
    readonly from: 10;
    readonly to: 4294967295;
  };
  readonly DiskRunChkDsk: {
    readonly of: 'resource';
    readonly takes: 'count';
    readonly from: 0;
    readonly to: 6;
  };
  readonly LooksAlivePollInterval: {
    readonly of: 'resource';
    readonly takes: 'ms';
    readonly from: 10;
    readonly to: 4294967295;
  };
  readonly IsAlivePollInterval: {
    readonly of: 'resource';
    readonly takes: 'ms';
    readonly from: 10;
    readonly to: 4294967295;
  };
};
/** @deprecated */
export type PropertyName = keyof typeof PROPERTIES;
/** @deprecated */
export declare function queuesIn(
  execution: Execution,
  from: Instant,
  to: Instant,
  sampleCount: number,
  includesPeaks?: boolean,
): readonly QueueSample[];
/** @deprecated */
export declare function quotaIn(
  world: World,
  voters?: readonly string[],
): { readonly of: number; readonly needed: number };
/** @deprecated */
export declare function reachesArray(
  plan: Plan,
  world: World,
  node: NodeHardware,
  array?: number,
): ConditionResult;
/** @deprecated */
export interface Readable {
  readonly execution: Execution;
  readonly chronicle: Timeline;
  readonly world: World;
  readonly at: Instant;
}
/** @deprecated */
export type ReadingName = (typeof READINGS)[number];
/** @deprecated */
export declare const READINGS: readonly [
  'outage',
  'detection',
  'regroup',
  'arbitration',
  'disks',
  'services',
  'recovery',
  'clients',
  'messages-lost',
  'messages-late',
  'messages-waiting',
  'owner',
  'service',
  'instant',
  'copy-status',
  'copy-queue',
  'replay-queue',
  'changes-at-risk',
  'logs-lost',
  'mail-sent-again',
  'mail-lost',
  'edits-lost',
  'reseed',
];
/** @deprecated */
export declare function readingText(name: ReadingName, readable: Readable): string;
/** @deprecated */
export declare function readingText(name: ReadingName, run: ToldRun, at: Instant): string;
/** @deprecated */
export declare function readingTime({ text, why }: NarratedEvent): Milliseconds;
/** @deprecated */
export declare function readLinkedRun(plan: Plan, text: string, maxLength?: number): LinkedRun;
/** @deprecated */
export declare function repairsIn(menus: readonly Card[], execution: Execution): readonly Press[];
/** @deprecated */
export declare function replayedAt(replicationState: Following, log: LogNumber): Instant;
/** @deprecated */
export interface ReplicaReport {
  readonly id: string;
  readonly node: string;
  readonly role: 'primary' | 'secondary' | 'resolving';
  readonly process: 'runs' | 'hung' | 'stopped' | 'stuck' | 'frozen' | 'off';
  readonly mode: ReplicaDefinition['commits'];
  readonly state: 'synchronized' | 'synchronizing' | 'not-synchronizing' | 'suspended';
  readonly missing: number;
}
/** @deprecated */
export declare function replicasAt(plan: Plan, world: World, at: Instant): readonly ReplicaReport[];
/** @deprecated */
export interface ReplicasView {
  readonly name: string;
  readonly on: number;
  readonly takesWrites: boolean;
  readonly replicas: readonly ReplicaView[];
  readonly wires: readonly WireView[];
  readonly beat: number;
  readonly dials: readonly DialView[];
  readonly words: readonly [string, string];
  readonly outage: string;
}
/** @deprecated */
export interface ReplicaView {
  readonly id: string;
  readonly look: 'primary' | 'secondary' | 'resolving' | 'still';
  readonly word: string;
}
/** @deprecated */
export declare function reportOf(copyContext: Scene, at: Instant): CopyReport;
/** @deprecated */
export declare function resourceIn(
  { resources }: Partition,
  { number }: ResolvedResource,
): ClusterResource;
/** @deprecated */
export interface Ring {
  readonly occurrence: EventId;
  readonly id: TimeoutId;
  readonly node: string;
  readonly at: Instant;
  readonly isHeard: boolean;
  readonly wasClosed: boolean;
}
/** @deprecated */
export interface RoomView {
  readonly used: Fraction;
  readonly left: string;
}
/** @deprecated */
export declare function sayClock(instant: Instant, from: Instant): string;
/** @deprecated */
export declare function sayCopy(frame: Pick<Frame, 'nodes'>, copy: CopyView): string;
/** @deprecated */
export declare function sayCopy(
  { nodes }: Pick<InternalFrame, 'nodes'>,
  copy: StorageGroupCopyView,
): string;
/** @deprecated */
export declare function sayCount(count: number, noun: string): string;
/** @deprecated */
export declare function sayDuration(duration: Milliseconds): string;
/** @deprecated */
export declare function sayFrame(frame: InternalFrame): string;
/** @deprecated */
export declare function sayList(items: readonly string[], conjunction?: 'and' | 'or'): string;
/** @deprecated */
export declare function sayOutcome(execution: Execution): string;
/** @deprecated */
export declare function sayOutcome(run: ToldRun): string;
/** @deprecated */
export declare function sayResult(execution: Execution): string;
/** @deprecated */
export declare function sayResult(run: ToldRun): string;
/** @deprecated */
export declare function saySeconds(seconds: number): string;
/** @deprecated */
export declare function saySize(bytes: number): string;
/** @deprecated */
export declare function saysJoining({ scenario }: Plan, node: Node): boolean;
/** @deprecated */
export declare const sayTenths: (time: Milliseconds) => string;
/** @deprecated */
export declare function sayWhen(at: Instant, from: Instant): string;
/** @deprecated */
export interface Scene {
  readonly plan: Plan;
  readonly world: World;
  readonly copy: ResolvedPassiveCopy;
}
/** @deprecated */
export declare function seen(history: History, instant: Instant): History;
/** @deprecated */
export interface SentenceRow<Kind extends EventKind> {
  readonly weight: Weight | ((event: EventOf<Kind>, plan: Plan) => Weight);
  readonly breaks?: true;
  readonly explains?: true;
  readonly asks?: true;
  readonly logged?: (event: EventOf<Kind>, is2008: boolean, plan?: Plan) => readonly number[];
  readonly errors?: (event: EventOf<Kind>) => readonly number[];
  readonly tell: (event: EventOf<Kind>, plan: Plan) => Sentence;
}
/** @deprecated */
export declare const SENTENCES: { readonly [Kind in EventKind]: SentenceRow<Kind> };
/** @deprecated */
export declare function serverOf({ nodes }: World, { node }: Pick<DatabaseCopy, 'node'>): Node;
/** @deprecated */
export declare function serviceId(nodes: readonly { readonly id: string }[], node: string): string;
/** @deprecated */
export interface SetOfDisks {
  readonly database: DiskView;
  readonly logs: DiskView;
}
/** @deprecated */
export interface Share {
  readonly key: TimelineStepKind;
  readonly seconds: number;
  readonly isRecovering?: boolean;
}
/** @deprecated */
export declare function sharesOf(timeline: Timeline, at: Instant): readonly Share[] | null;
/** @deprecated */
export interface SignalView {
  readonly kind: 'renewal' | 'challenge' | 'won';
  readonly at: Fraction;
  readonly waited: Fraction | null;
}
/** @deprecated */
export interface SiteView {
  readonly id: string;
  readonly name: string;
  readonly nodes: readonly string[];
  readonly hasWitness: boolean;
}
/** @deprecated */
export declare function sourceOf(
  readContext: ReadContext,
  copy: DatabaseCopy,
): DatabaseCopy | undefined;
/** @deprecated */
export declare const sqlServerId: (node: string) => string;
/** @deprecated */
export declare function startBranch(
  history: History,
  run: Run,
  isLoadedByArticle?: boolean,
): History;
/** @deprecated */
export declare const STATE_CODES: {
  readonly resource: {
    unknown: number;
    online: number;
    offline: number;
    failed: number;
    'online-pending': number;
    'offline-pending': number;
  };
  readonly group: {
    readonly pending: -1;
    readonly online: 0;
    readonly offline: 1;
    readonly failed: 2;
    readonly 'partially-online': 3;
  };
  readonly node: { readonly up: 0; readonly down: 1; readonly paused: 2; readonly joining: 3 };
  readonly network: {
    readonly unavailable: 0;
    readonly down: 1;
    readonly partitioned: 2;
    readonly up: 3;
  };
};
/** @deprecated */
export declare function stateAt(execution: Execution, at: Instant): StateAt;
/** @deprecated */
export interface StateAt extends Partial<CopyReport> {
  readonly at: Instant;
  readonly service: ServiceStatus;
  readonly owner: string;
  readonly logsClosed?: number;
}
/** @deprecated */
export interface StorageView {
  readonly id: string;
  readonly name: string;
  readonly tone: Tone;
  readonly words: readonly [string, string];
  readonly mailHolder: string | null;
  readonly disks: readonly DiskView[];
}
/** @deprecated */
export interface StoryboardFrame {
  readonly time: string;
  readonly text: string;
  readonly why: string;
  readonly frame: InternalFrame;
}
/** @deprecated */
export declare function storyboardOf(execution: Execution): readonly StoryboardFrame[];
/** @deprecated */
export declare function storyboardOf(run: ToldRun): readonly StoryboardFrame[];
/** @deprecated */
export interface StrayDisksView {
  readonly name: string;
  readonly isApart: boolean;
  readonly disks: readonly DiskView[];
}
/** @deprecated */
export declare function switchTo(history: History, branch: number): History;
/** @deprecated */
export interface TapView {
  readonly node: string;
  readonly isHeard: boolean;
  readonly beat: Fraction | null;
}
/** @deprecated */
export declare function tell({ plan, actions }: Run): ToldRun;
/** @deprecated */
export declare class ToldRun {
  private readonly state;
  readonly plan: Plan;
  readonly execution: Execution;
  readonly chronicle: Timeline;
  readonly end: Instant;
  readonly firstActionAt: Instant | null;
  readonly isBack: boolean;
  readonly isEndless: boolean;
  constructor(execution: Execution, end: Instant);
  worldAt(at: Instant): World;
  frameAt(at: Instant): InternalFrame;
  watchedUntil(at: Instant): ToldRun;
}
/** @deprecated */
export declare function toldSteps({ chronicle, end, isEndless }: ToldRun): readonly TimelineStep[];
/** @deprecated */
export type Tone = 'online' | 'pending' | 'failed' | 'offline';
/** @deprecated */
export declare function troubleIn(
  events: readonly SimulationEvent[],
  { service, owner }: Timeline,
  at: Instant,
): TimeoutsExpiredInOutage | null;
/** @deprecated */
export declare function unpackScenario(text: string): Scenario;
/** @deprecated */
export declare function valueAt<Value extends string>(
  intervals: readonly Interval<Value>[],
  at: Instant,
): Value | undefined;
/** @deprecated */
export declare const VERB_NAMES: ReturnType<typeof verbNames>;
/** @deprecated */
export declare const verbNames: () => readonly string[];
/** @deprecated */
export declare function visitInstants(
  execution: Execution,
  visit: (instant: Instant, world: World) => void,
): void;
/** @deprecated */
export interface VotesView {
  readonly voters: readonly VoteView[];
  readonly counted: number;
  readonly of: number;
  readonly needed: number;
  readonly isForced: boolean;
  readonly hasRemovedVote: boolean;
  readonly otherPartitionNodes?: readonly string[];
  readonly tone: Tone;
}
/** @deprecated */
export interface VoteView {
  readonly id: string;
  readonly name: string;
  readonly state: 'counted' | 'open' | 'missing';
}
/** @deprecated */
export interface Wait {
  readonly key: TimelineStepKind;
  readonly service: ServiceStatus;
  readonly from: Milliseconds;
  readonly to: Milliseconds;
}
/** @deprecated */
export interface WaitView {
  readonly done: number;
  readonly of: number;
  readonly words: string;
  readonly asMarks: boolean;
}
/** @deprecated */
export declare function waterfallOf(run: ToldRun): readonly WaterfallWait[];
/** @deprecated */
export interface WaterfallWait {
  readonly from: Milliseconds;
  readonly to: Milliseconds;
  readonly service: ServiceStatus;
  readonly middle: Instant;
}
/** @deprecated */
export declare function wayOutOf(execution: Execution, at: Instant): Press | undefined;
/** @deprecated */
export declare function wayOutOf(execution: Execution): Press | undefined;
/** @deprecated */
export declare function waysOf(verb: string): readonly AnyActionDefinition[];
/** @deprecated */
export type Weight = 'decision' | 'step' | 'detail';
/** @deprecated */
export declare function weightOf(plan: Plan, event: SimulationEvent): Weight;
/** @deprecated */
export type WireState = 'idle' | 'used' | 'asks' | 'dead' | 'cut';
/** @deprecated */
export interface WireView {
  readonly from: number;
  readonly to: number;
  readonly state: 'flows' | 'waits' | 'off';
  readonly isAnswered: boolean;
}
/** @deprecated */
export declare function withId<Item extends { readonly id: string }>(
  items: readonly Item[],
  name: string,
): Item;
/** @deprecated */
export declare function witnessStretchesIn(execution: Execution): readonly WitnessInterval[];
/** @deprecated */
export interface WitnessView {
  readonly icon?: string;
  readonly isBack: boolean;
  readonly by: string | null;
  readonly outdatedNodes?: readonly string[];
  readonly wordParts?: { readonly state: string; readonly reason: string };
  readonly id: string;
  readonly name: string;
  readonly tone: Tone;
  readonly word: string;
}
/** @deprecated */
export declare function writerOf(copyContext: Scene): Node;

// Types that the declarations above refer to.

interface ActionDefinition<PerformedAction extends Action = SingleTargetAction> {
  readonly does: string;
  readonly example: string;
  readonly takes: readonly ClusterComponentKind[];
  readonly options?: readonly string[];
  readonly isPlainUnlessTold?: true;
  readonly amount?: NumericArgumentUnit;
  readonly onNode?: true;
  readonly takesSeveral?: true;
  readonly button?: ButtonDefinition;
  readonly perform: (context: RunContext, action: PerformedAction) => Refusal | null;
}
type AnyActionDefinition = ActionDefinition<Action>;
interface ButtonContext extends ReadContext, Pick<RunContext, 'at'> {
  readonly part: string;
  readonly kind: ClusterComponentKind;
}
interface ButtonDefinition {
  readonly label: (context: ButtonContext, argument: string) => string;
  readonly breaks?: true;
  readonly isQuiet?: true;
  readonly repairs?: true | ((context: ButtonContext) => boolean);
  readonly isThere: (context: ButtonContext) => boolean;
  readonly words?: (context: ButtonContext) => readonly string[];
}
type CopyDisplayState = 'mounted' | 'follows' | 'late' | Exclude<Tone, 'online'>;
interface DatabaseContentsView {
  readonly age: string;
  readonly isStopped: boolean;
  readonly mailboxes: readonly { readonly name: string; readonly isDeleted: boolean }[];
}
interface DatabaseDisksView {
  readonly array: string;
  readonly isServerOff: boolean;
  readonly database: DiskView;
  readonly logs: DiskView;
}
interface DataLossView {
  readonly caption: string;
  readonly loss: DataLoss | null;
  readonly isLost?: boolean;
  readonly awaitsRedelivery?: boolean;
}
type DeepPartial<Value> = Value extends readonly (infer Item)[]
  ? readonly DeepPartial<Item>[]
  : Value extends object
    ? { readonly [Key in keyof Value]?: DeepPartial<Value[Key]> }
    : Value;
type Duration = (parameters: Parameters, resource: ResolvedResource) => Milliseconds;
interface EventReason {
  readonly because: readonly EventId[];
  readonly rule: string | null;
  readonly why?: string;
}
interface ExecutionWithDiagramElements extends Execution {
  readonly places: readonly string[];
}
interface FailoverPrecondition {
  readonly during: readonly MembershipStage[];
  readonly words: string;
  readonly short: string;
  readonly activity: string;
}
declare const FORMATS_BY_UNIT: {
  size: { parse: typeof parseSize; format: typeof formatSize; placeholder: string };
  duration: { parse: typeof parseDuration; format: typeof formatDuration; placeholder: string };
  percent: { parse: typeof parsePercent; format: (percent: number) => string; placeholder: string };
};
type Fraction = number;
interface InternalFrame {
  readonly at: Instant;
  readonly phase: PhaseKey;
  readonly service: ServiceStatus;
  readonly displayedService: ServiceStatus;
  readonly isSplit: boolean;
  readonly owner: string;
  readonly clients: ClientsView;
  readonly publicNetwork: { readonly id: string; readonly name: string; readonly whole: boolean };
  readonly nodes: readonly NodeView[];
  readonly sites: readonly SiteView[];
  readonly isLinked: boolean;
  readonly heartbeats: readonly HeartbeatView[];
  readonly storage: StorageView;
  readonly witness: WitnessView | null;
  readonly votes: VotesView | null;
  readonly identity: IdentityView;
  readonly handover: HandoverView | null;
  readonly copy: (StorageGroupCopyView & CopyView) | null;
  readonly databases: DatabasesView | null;
  readonly replicas: ReplicasView | null;
  readonly moment: NarratedEvent | null;
  readonly beginning: StartPromptView | null;
  readonly wait: WaitView | null;
  readonly definitions: Readonly<Record<string, string>>;
}
interface Invariant {
  readonly name: string;
  readonly broken: (plan: Plan, world: World) => string | null;
}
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
interface LogFileView extends LogContent {
  readonly state: LogFileState;
}
interface LogGenerationView {
  readonly log: number;
  readonly files: readonly (LogFileView | null)[];
  readonly transfer: 'copying' | 'diverged' | null;
  readonly isAtRisk: boolean;
}
interface LogPosition {
  readonly open: LogNumber;
  readonly inspected: LogNumber;
  readonly replayed: LogNumber;
}
interface LogShippingView {
  readonly activeIndex: number;
  readonly generations: readonly LogGenerationView[];
  readonly notes: readonly string[];
  readonly isCopying: boolean;
  readonly isReplaying: boolean;
  readonly lostLogs: number;
  readonly hasDiverged: boolean;
}
type LogStreamState = 'running' | 'stopped' | 'activating' | 'ended';
interface LogStreamView {
  readonly activeIndex: number;
  readonly replayIndex: number;
  readonly motion: LogStreamState;
  readonly isCopying: boolean;
  readonly waiting: number;
  readonly ages: readonly string[];
  readonly batches: readonly BundleView[];
  readonly purges: readonly number[];
  readonly usable: number;
  readonly uncopiedLogs: number;
  readonly uncopiedBatches: readonly BundleView[];
  readonly hasUncopiedDeletion: boolean;
  readonly databases: readonly (DatabaseContentsView | null)[];
  readonly caption: string;
}
type LostData = Pick<DataLoss, 'mailLost' | 'editsLost'>;
type MailWorld = Pick<World, 'mail' | 'writing'>;
type NumericArgumentUnit = keyof typeof FORMATS_BY_UNIT;
declare function parsePercent(text: string): number;
declare function parseSize(text: string): number;
interface PeriodicSchedule {
  readonly base: Instant;
  readonly period: Milliseconds;
}
interface QueueSample {
  readonly at: Instant;
  readonly toCopy: number;
  readonly toReplay: number;
}
type ReadContext = Pick<RunContext, 'plan' | 'world'>;
type ReplicaRenderer = (
  run: { readonly execution: Execution; readonly chronicle: Timeline },
  world: World,
  at: Instant,
) => NonNullable<InternalFrame['replicas']>;
interface ResourceBehaviour {
  readonly canComeOnline: (
    context: RunContext,
    resource: ResolvedResource,
    node: Node,
    partition: number,
  ) => ConditionResult;
  readonly canBegin?: (
    context: RunContext,
    resource: ResolvedResource,
    node: Node,
  ) => ConditionResult;
  readonly onlineDuration: Duration;
  readonly offlineDuration: Duration;
  readonly failedAttemptDuration: Duration;
  readonly prepare?: (
    context: RunContext,
    resource: ResolvedResource,
    node: Node,
    since: EventId,
  ) => Milliseconds;
  readonly prepared?: (context: RunContext, resource: ResolvedResource, startedAt: Instant) => void;
  readonly serves?: (context: ReadContext) => ConditionResult;
  readonly cameOnline?: ResourceHook;
  readonly wentOffline?: ResourceHook;
  readonly wasDropped?: ResourceHook;
}
type ResourceHook = (
  context: RunContext,
  resource: ResolvedResource,
  node: Node,
  since: EventId,
) => void;
interface RunContext {
  readonly at: Instant;
  readonly rank: TaskPriority;
  readonly plan: Plan;
  readonly parameters: Parameters;
  readonly world: World;
  readonly resourceTypes: Readonly<Record<ResourceType, ResourceBehaviour>>;
  record<Kind extends EventKind>(
    kind: Kind,
    subject: string,
    values: EventPayloads[Kind],
    reason: EventReason,
  ): EventId;
  schedule(at: Instant, task: keyof Tasks, subject: ScheduledTaskTarget, index?: number): void;
  cancel(task: keyof Tasks, subject: ScheduledTaskTarget, index?: number): void;
  recheck(): void;
}
interface SharedStep {
  readonly length: Milliseconds;
  readonly from: readonly [Milliseconds, Milliseconds];
}
interface StartPromptView {
  readonly unplugs: string | null;
  readonly about: string | null;
}
interface StorageGroupCopyView {
  readonly group: string;
  readonly status: CopyStatus;
  readonly toCopy: number;
  readonly toReplay: number;
  readonly atRisk: number | null;
  readonly hasPassiveCopy: boolean;
  readonly hasDamagedPage: boolean;
  readonly canReadLogs: boolean;
  readonly activeDisks: DatabaseDisksView;
  readonly passiveDisks: DatabaseDisksView;
  readonly gone: number;
  readonly lost: LostData;
  readonly lossIfLogDiskFails: DataLoss | null;
  readonly lossIfDatabaseDiskFails: DataLoss | null;
  readonly survivesPowerCut: boolean;
  readonly hasLogsSinceBackup: boolean;
  readonly dataLoss: DataLossView;
  readonly logShipping: LogShippingView | null;
  readonly logStream: LogStreamView | null;
}
declare const TASK_PRIORITY: {
  readonly action: 0;
  readonly arrival: 1;
  readonly periodic: 2;
  readonly timeOut: 3;
  readonly decision: 4;
  readonly client: 5;
};
type TaskPriority = (typeof TASK_PRIORITY)[keyof typeof TASK_PRIORITY];
type TimeoutId = ClockReport['id'];
interface TimeoutsExpiredInOutage {
  readonly from: Instant;
  readonly node: string;
  readonly rings: readonly Ring[];
  readonly decides: Ring | null;
}
type UnchangedCopyFields =
  | 'group'
  | 'status'
  | 'toCopy'
  | 'toReplay'
  | 'atRisk'
  | 'canReadLogs'
  | 'gone'
  | 'lost'
  | 'survivesPowerCut'
  | 'hasLogsSinceBackup';
interface WitnessInterval extends WitnessView {
  readonly from: Instant;
}
