// Names that earlier releases exported. They are types only, and stay so that existing programs still compile.

/** @deprecated Use `ServiceStatus`. */
export type { ServiceStatus as Service } from '#presentation';
/** @deprecated Use `SimulationEvent`. */
export type { SimulationEvent as Occurrence } from '#model';
/** @deprecated Use `EventId`. */
export type { EventId as OccurrenceId } from '#model';
/** @deprecated Use `EventKind`. */
export type { EventKind as OccurrenceKind } from '#model';
/** @deprecated Use `EventOf`. */
export type { EventOf as OccurrenceOf } from '#model';

/** @deprecated Part of a public type, but not meant to be named. It may gain members in any release. */
export type {
  MembershipStage as Agreement,
  CopyStatus,
  DatabaseDefinition,
  ResourceProcessState as Health,
  LogContent,
  DataLoss as Loss,
  MailCount,
  NamedItem as Named,
  NetworkRole,
  EventPayloads as Occurrences,
  ClusterComponent as Part,
  Partition,
  ClusterComponentKind as PartKind,
  ResolvedResourceGroup as PlannedGroup,
  ResolvedResource as PlannedResource,
  PoweredDevice as Powered,
  QuorumModel,
  ResourceState,
  ResourceType,
  RestartAction,
  ClusterServiceState as ServiceState,
  StartFailureReason as StartReason,
  DivergedLogs as Tail,
} from '#model';

/** @deprecated Part of a public type, but not meant to be named. It may gain members in any release. */
export type {
  Timeline as Chronicle,
  TimelineCaption as Moment,
  NodeActivity,
  TimelineStep as Step,
  TimelineStepKind as StepKey,
  Interval as Stretch,
} from '#presentation';

/** @deprecated Import it from `pull-the-plug/scenarios`. */
export type { runTry } from '#model';

export type * from './frozen-types.ts';
