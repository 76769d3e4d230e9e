// Decides which command printed a record, and what the record says.
import { parseCount } from '#text-tables';
import { STATED_CAUSES } from '../stated-causes/all-causes.ts';
import type { OutputRecord } from './output-record.ts';
import type { ReportedState } from './reported-states.ts';
import { causeOfState, STATES, type States } from './states.ts';

/** The finding for one cell, or undefined if the cell was not understood. */
export type CellVerdict =
  | { readonly slug: string; readonly queueLength?: number; readonly reported?: ReportedState }
  | undefined;

/** True if the record has at least one of the columns. */
type HasColumn = (...keys: string[]) => boolean;

export interface OutputKind {
  /** Matches the commands that print this output. */
  readonly command?: RegExp;
  /** True if only this output has such columns. */
  readonly isCertain: (has: HasColumn) => boolean;
  /** Identifies the output if its columns are common ones and the command was not pasted. */
  readonly isLikely?: (has: HasColumn, record: OutputRecord) => boolean;
  readonly judge: (record: OutputRecord) => CellVerdict[];
}

/** Active Manager prefers a copy whose queues are below these limits. */
const LONG_COPY_QUEUE = 10;
const LONG_REPLAY_QUEUE = 50;
/** The number of logs that BestAvailability, the most tolerant mount dial, can lose in Exchange 2007. */
const HIGHEST_MOUNT_DIAL = 6;
/** The copy queue length of a copy that is protecting itself is just below this. */
const MAX_INT64 = 2 ** 63;

function judgeState(states: States, printed = ''): CellVerdict {
  const slug = causeOfState(states, printed);
  return slug === undefined ? undefined : { slug };
}

/** Judges the state of the object that a record is about. */
function judgeObject(states: States, state = '', noun: string, plural = `${noun}s`): CellVerdict {
  const verdict = judgeState(states, state);
  return verdict && { ...verdict, reported: { nouns: [noun, plural], state } };
}

function judgeQueue(cell: string | undefined, limit: number, slug: string): CellVerdict[] {
  if (cell === undefined) return [];
  const queueLength = parseCount(cell);
  if (queueLength === undefined) return [undefined];
  if (!Number.isSafeInteger(queueLength)) return [undefined];
  return queueLength >= limit ? [{ slug, queueLength }] : [];
}

function judgeCopy({ keys, cells }: OutputRecord): CellVerdict[] {
  const status = judgeObject(STATES.copy, cells.state, 'copy', 'copies');
  if ((parseCount(cells.copyQueue ?? '') ?? 0) > MAX_INT64 / 2)
    return [status, { slug: 'copy-queue-unknown' }];
  // Any other status already explains the queues and the content index.
  if (status && status.slug !== 'copy-working') return [status];
  const longQueue = judgeQueue(cells.copyQueue, LONG_COPY_QUEUE, 'copy-behind');
  const problems = [
    ...(longQueue.length === 0 && keys.includes('summarycopystatus')
      ? judgeQueue(cells.copyQueue, HIGHEST_MOUNT_DIAL + 1, 'copy-above-dial')
      : longQueue),
    ...judgeQueue(cells.replayQueue, LONG_REPLAY_QUEUE, 'replay-behind'),
    ...(cells.index ? [judgeState(STATES.index, cells.index)] : []),
  ].filter((verdict) => verdict?.slug !== 'copy-working');
  return [cells.state === undefined ? { slug: 'copies-listing' } : status, ...problems];
}

const CAUSE_BY_CHECK = new Map(
  Object.entries(STATED_CAUSES).flatMap(([slug, { healthChecks = [] }]) =>
    healthChecks.map((check) => [check.toLowerCase(), slug]),
  ),
);

function judgeHealthCheck({ cells, text }: OutputRecord): CellVerdict[] {
  const result = judgeObject(STATES.check, cells.state, 'check');
  if (result?.slug !== 'health-check-failed') return [result];
  const words = text.toLowerCase().split(/\W+/);
  return [{ slug: words.map((word) => CAUSE_BY_CHECK.get(word)).find(Boolean) ?? result.slug }];
}

function judgeGroup({ cells: { state = '' }, text }: OutputRecord): CellVerdict[] {
  // This group holds the unassigned disks, and is Offline if there are none.
  const isEmptyStorage = /available storage/i.test(text) && /^offline$/i.test(state);
  const verdict = judgeObject(STATES.group, state, 'group');
  return [isEmptyStorage ? { ...verdict, slug: 'cluster-working' } : verdict];
}

const judgeMailboxServer = ({ cells }: OutputRecord): CellVerdict[] => [
  { slug: 'mailbox-server-listing' },
  // Online does not rule out a fault, because a node that is down is just left out of the output.
  ...[judgeState(STATES.group, cells.state)].filter((state) => state?.slug !== 'cluster-working'),
  ...(/\w/.test(cells.failedResources ?? '') ? [{ slug: 'resource-failed' }] : []),
  ...(/\w/.test(cells.failedHostNames ?? '') ? [{ slug: 'network-not-up' }] : []),
];

function judgeReplica({ cells }: OutputRecord): CellVerdict[] {
  const states = [cells.connection, cells.synchronization, cells.replicaHealth];
  const slugs = new Set(
    states
      .filter((state) => state !== undefined)
      .map((state) => causeOfState(STATES.replica, state)),
  );
  if (slugs.size > 1) slugs.delete('replicas-listing');
  return [...slugs].map((slug) => (slug === undefined ? undefined : { slug }));
}

const isClusterService = ({ name }: OutputRecord): boolean => /^clussvc$/i.test(name);

function judgeService(record: OutputRecord): CellVerdict[] {
  // The output of sc.exe has a number before the state, and flags after it.
  const state = /[a-z][\w.]+/i.exec(record.cells.state ?? '')?.[0];
  return isClusterService(record) ? [judgeObject(STATES.service, state, 'cluster service')] : [];
}

const byState =
  (noun: 'adapter' | 'resource' | 'network' | 'node'): OutputKind['judge'] =>
  ({ cells }) => [judgeObject(STATES[noun], cells.state, noun)];

const hasStateOf = (states: States, { cells }: OutputRecord): boolean =>
  judgeState(states, cells.state) !== undefined;

export const COPY_STATUS: OutputKind = {
  command: /get-\w+copystatus/i,
  isCertain: (has) =>
    has('summarycopystatus', 'copystatus', 'activedatabasecopy') ||
    has('copyqueuelength', 'replayqueuelength', 'contentindexstate'),
  isLikely: (has, record) =>
    has('status') &&
    (has('databasename') ||
      (has('name', 'identity') && /^[^\\]*\w\\\w[^\\]*$/.test(record.text))) &&
    hasStateOf(STATES.copy, record),
  judge: judgeCopy,
};

/** The cmdlets print Name and State. Cluster.exe prints the type of the object and Status. */
const OUTPUT_KINDS: readonly OutputKind[] = [
  COPY_STATUS,
  {
    isCertain: (has) =>
      has('synchronizationstatedesc', 'connectedstatedesc', 'synchronizationhealthdesc'),
    judge: judgeReplica,
  },
  {
    command: /test-replicationhealth/i,
    isCertain: (has) => has('check') && has('result') && has('server', 'checkdescription'),
    isLikely: (has) => has('check') && has('result'),
    judge: judgeHealthCheck,
  },
  {
    command: /get-clusteredmailboxserverstatus/i,
    isCertain: (has) => has('operationalmachines', 'clusteredmailboxservername', 'failedresources'),
    judge: judgeMailboxServer,
  },
  {
    command: /get-netadapter\b/i,
    isCertain: (has) => has('interfacedescription') && has('status'),
    judge: byState('adapter'),
  },
  {
    isCertain: (has) => has('waithint'),
    isLikely: (_has, record) => isClusterService(record),
    judge: judgeService,
  },
  {
    command: /get-cluster(?:resource|sharedvolume)\b/i,
    isCertain: (has) =>
      (has('name') && has('state') && has('ownergroup', 'resourcetype')) ||
      (has('resource') && has('group') && has('status')),
    judge: byState('resource'),
  },
  {
    command: /get-clustergroup\b/i,
    isCertain: (has) => has('group') && has('node') && has('status'),
    isLikely: (has) => has('name') && has('ownernode'),
    judge: judgeGroup,
  },
  {
    command: /get-clusternetwork/i,
    isCertain: (has) => has('network') && has('node'),
    isLikely: (has, record) =>
      (has('network') ||
        (has('name') && has('state') && (has('role', 'node') || /network/i.test(record.text)))) &&
      hasStateOf(STATES.network, record),
    judge: byState('network'),
  },
  {
    command: /get-clusternode\b/i,
    isCertain: (has) => has('name', 'node') && has('nodeid', 'nodeweight', 'dynamicweight'),
    // Get-VM also prints Name and State, and a virtual machine can be Paused.
    isLikely: (has, record) =>
      (has('node') || (has('name') && has('state') && !has('cpuusage'))) &&
      hasStateOf(STATES.node, record),
    judge: byState('node'),
  },
];

/** Returns the output that a command line prints, which the last cmdlet that gets objects decides. */
export function kindOfCommand(line: string): OutputKind | undefined {
  const cmdlet =
    line
      .split(';', 1)[0]
      ?.match(/\b(?:get|test)-\w+/gi)
      ?.at(-1) ?? '';
  return OUTPUT_KINDS.find(({ command }) => command?.test(cmdlet));
}

/** The values of `Mounted` in the output of `Get-MailboxDatabase -Status`, as copy statuses. */
const MOUNT_STATES = new Map(Object.entries({ true: 'Mounted', false: 'Dismounted' }));

/** Returns no verdicts if the record is not from a known command. */
export function judgeRecord(record: OutputRecord, command: OutputKind | undefined): CellVerdict[] {
  const has: HasColumn = (...keys) => keys.some((key) => record.keys.includes(key));
  const kind =
    OUTPUT_KINDS.find(({ isCertain }) => isCertain(has)) ??
    command ??
    OUTPUT_KINDS.find(({ isLikely }) => isLikely?.(has, record));
  const { mounted, ...others } = record.cells;
  if (mounted === undefined) return kind?.judge(record) ?? [];
  const state = MOUNT_STATES.get(mounted.toLowerCase());
  return [
    judgeObject(STATES.copy, state, 'database'),
    ...(Object.keys(others).length > 0 ? (kind?.judge(record) ?? [undefined]) : []),
  ];
}
