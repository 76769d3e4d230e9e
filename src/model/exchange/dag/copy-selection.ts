import type { ValueWithCause } from '../../core/kernel/value-with-cause.ts';
import type { Node, ReadContext, RunContext } from '../../subsystem.ts';
import { getResponsiveMembers, peerStateOf } from '../../cluster/membership/members.ts';
import { newestLogAfterFinalCopy, remainingReplayTime } from './log-shipping.ts';
import {
  databaseCopiesOf,
  isActiveCopy,
  isMounted,
  serverHostingCopy,
  newestLogAtTime,
  type DatabaseCopy,
} from './state.ts';

/*
 * Best copy selection (Microsoft, Active Manager). Only the copy queue and replay queue criteria
 * apply, because content indexes and monitored components are assumed to be healthy.
 */

/** Returns the newest record of the active server that any of the members holds. */
export function latestActiveServerRecord(
  members: readonly Node[],
  database: number,
): ValueWithCause<number> {
  const records = members.flatMap(({ activeServers }) => activeServers[database] ?? []);
  return records.reduce((latest, record) => (record.cause > latest.cause ? record : latest));
}

/** Returns the index of the server that the members believe has the active copy. */
export const getActiveServerIndex = (members: readonly Node[], database: number): number =>
  latestActiveServerRecord(members, database).value;

/** Returns the copy that a member has mounted, or else the copy that is recorded as active. */
function activeCopy(context: RunContext, members: readonly Node[], database: number): DatabaseCopy {
  const copies = databaseCopiesOf(context.world, database);
  const mounted = copies.find(
    ({ state, disk, node }) =>
      state.value !== 'passive' &&
      disk.value === 'works' &&
      members.some(({ index }) => index === node),
  );
  const activeServerIndex = getActiveServerIndex(members, database);
  // A server that was absent can still record a removed copy as the active one.
  const recorded = context.world.databaseCopies.find(
    (copy) => copy.database === database && copy.node === activeServerIndex,
  );
  return mounted ?? (recorded as DatabaseCopy);
}

/** The replay and copy queue lengths, in logs, at which a copy gets a lower failover priority. */
const LONG_REPLAY_QUEUE = 50;
const LONG_COPY_QUEUE = 10;

/** The reason why Active Manager cannot consider a copy. */
export type CopyActivationBlocker =
  | 'unavailable'
  | 'suspended'
  | Exclude<DatabaseCopy['disk']['value'], 'works'>;

export function getCopyActivationBlocker(
  members: readonly Node[],
  copy: DatabaseCopy,
): CopyActivationBlocker | null {
  if (copy.disk.value !== 'works') return copy.disk.value;
  if (!members.some(({ index }) => index === copy.node)) return 'unavailable';
  return copy.movement.value === 'on' ? null : 'suspended';
}

/**
 * Sorts copies in the order in which Active Manager tries them, before it fetches any logs. Copies
 * with long queues rank lower. The rest are sorted by copy queue length and then by activation
 * preference, or by preference alone if AutoDatabaseMountDial is Lossless.
 */
function inActivationOrder(
  context: RunContext,
  copies: readonly DatabaseCopy[],
  lastLog: number,
): readonly DatabaseCopy[] {
  const { at, parameters } = context;
  const longReplayMs = LONG_REPLAY_QUEUE * parameters.replayDurationPerLog;
  const ranked = copies.map((copy) => {
    const copyQueue = lastLog - newestLogAtTime(context, copy, at);
    const sortKey = [
      Number(remainingReplayTime(context, copy, at) >= longReplayMs),
      Number(copyQueue >= LONG_COPY_QUEUE),
      parameters.autoDatabaseMountDial === 0 ? 0 : copyQueue,
      copy.preference,
    ];
    return { copy, order: sortKey };
  });
  const compare = (a: readonly number[], b: readonly number[]): number =>
    a.map((value, index) => value - (b[index] ?? 0)).find((difference) => difference !== 0) ?? 0;
  return ranked.toSorted((a, b) => compare(a.order, b.order)).map(({ copy }) => copy);
}

export interface BestCopySelectionResult {
  readonly copy: DatabaseCopy;
  /** The number of logs that the members know this copy to lack. Null if it was already active. */
  readonly missingLogs: number | null;
  /** The number of logs that this copy has and the active copy lacks, after an earlier failover. */
  readonly regainedLogs: number;
  /** True if the members cannot reach the active copy, so more logs may be missing. */
  readonly isActiveUnreachable: boolean;
}

/** True if Active Manager can mount the copy without an administrator's approval. */
export function canMountAutomatically(
  { parameters }: RunContext,
  { copy, missingLogs }: BestCopySelectionResult,
): boolean {
  if (missingLogs === null) return true;
  return copy.activation.value === 'allowed' && missingLogs <= parameters.autoDatabaseMountDial;
}

/**
 * Counts the logs that mounting a copy loses. These are the ones that it is known to lack, and any
 * that were written out of the members' reach. While the other side still has the database mounted,
 * those are a split-brain and not yet a loss.
 */
export function logsLostByMounting(
  context: ReadContext & Pick<RunContext, 'at'>,
  copy: DatabaseCopy,
  knownToLack: number,
): number {
  const { world, at } = context;
  const members = getResponsiveMembers(context, serverHostingCopy(world, copy).partition);
  const copies = databaseCopiesOf(world, copy.database);
  const { cause } = latestActiveServerRecord(members, copy.database);
  const written = copies.filter(
    (other) =>
      isActiveCopy(world, other) &&
      latestActiveServerRecord([serverHostingCopy(world, other)], copy.database).cause >= cause,
  );
  const gaps = written.map(
    (other) => newestLogAtTime(context, other, at) - newestLogAtTime(context, copy, at),
  );
  return copies.some(isMounted) ? knownToLack : Math.max(knownToLack, ...gaps);
}

/**
 * Returns the first copy that can mount automatically, or else the best one for an administrator
 * to decide on. Returns `none` if no copy is usable, and undefined if there is nothing to decide.
 */
export function selectBestCopy(
  context: RunContext,
  members: readonly Node[],
  database: number,
): BestCopySelectionResult | 'none' | undefined {
  if (members.length === 0) return undefined;
  const { world, at } = context;
  const active = activeCopy(context, members, database);
  const host = serverHostingCopy(world, active);
  const isHostMember = members.some((member) => peerStateOf(member, host).value === 'up');
  // No copy is activated until the active server has been removed from the cluster.
  if (isHostMember && !members.includes(host)) return undefined;
  if (isHostMember && active.disk.value === 'works' && active.movement.value !== 'removed')
    return active.state.value === 'passive'
      ? { copy: active, missingLogs: null, regainedLogs: 0, isActiveUnreachable: false }
      : undefined;
  // Across a network partition, these servers cannot know which logs the active copy has written.
  const knownLogs = members.map(({ index }) => active.lastLogKnownTo[index] ?? null);
  const isActiveUnreachable = !knownLogs.includes(null);
  const lastLog = Math.max(...knownLogs.map((log) => log ?? newestLogAtTime(context, active, at)));
  const usable = databaseCopiesOf(world, database).filter(
    (copy) => !getCopyActivationBlocker(members, copy),
  );
  const ordered = inActivationOrder(context, usable, lastLog);
  const choices = ordered.map((copy) => {
    const log = newestLogAfterFinalCopy(context, copy);
    return {
      copy,
      missingLogs: Math.max(0, lastLog - log),
      regainedLogs: Math.max(0, log - lastLog),
      isActiveUnreachable,
    };
  });
  const byLoss = choices.toSorted((a, b) => a.missingLogs - b.missingLogs);
  return (
    choices.find((choice) => canMountAutomatically(context, choice)) ??
    byLoss.find(({ copy }) => copy.activation.value === 'allowed') ??
    byLoss[0] ??
    'none'
  );
}
