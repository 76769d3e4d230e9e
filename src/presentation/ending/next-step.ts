// The buttons of an ending. Every cost comes from simulating the action.
import {
  parseAction,
  describeRoughly,
  sqlServerId,
  describeCount,
  describeDurationIn,
  HOUR,
  MINUTE,
  verbOf,
  sentenceCase,
} from '#model';
import type { ActionButton, Plan, ResourceType, Milliseconds } from '#model';
import { deletedMailboxesOf, unsavedCommitsIn } from '../outcome/data-at-risk.ts';
import { describeData } from '../outcome/describe-loss.ts';
import { simulatesData, dataBalanceIn } from '../outcome/data-balance.ts';
import { SETTLING_TIME } from '../recovery/aftermath.ts';
import { partName } from '../recovery/faults.ts';
import type { Fault } from '../recovery/faults.ts';
import type { Recovery } from '../recovery/recovery-actions.ts';
import type { RecoveryLoss } from '../recovery/recovery-cost.ts';
import { isOnline, lossBetween, tryAction } from '../recovery/trial.ts';
import type { Situation } from '../recovery/trial.ts';
import { readyTimeOf } from '../recovery/waits.ts';
import type { NextStep } from './types.ts';
import { serviceName } from './wording.ts';

const SERVICE_TYPES: ReadonlySet<ResourceType | undefined> = new Set([
  'system-attendant',
  'information-store',
  'generic',
]);

/** Shortens a menu's label where the ending has already named the part or states the loss. */
export function labelOf(plan: Plan, { action, label }: ActionButton): string {
  const verb = verbOf({ action });
  const { part } = parseAction(plan, action);
  const id = part ?? '';
  const kind = plan.parts[id]?.kind;
  const isService = SERVICE_TYPES.has(plan.resources[id]?.type);
  if (verb === 'repair' && (kind === 'array' || isService)) return `Repair ${partName(plan, id)}`;
  if (verb === 'repair' && kind === 'node') return `Restore ${id}’s logon right`;
  if (verb === 'repair' && plan.resources[id]?.type === 'ip-address')
    return 'Fix the address conflict';
  if (verb === 'activate-copy') return `Activate ${partName(plan, id)}`;
  if (verb === 'repair' && kind === 'database-copy')
    return `Replace the ${id.replace('.', ' disk on ')}`;
  if (verb === 'remove-copy') return `Remove ${id.replace('.', ' from ')}`;
  if (verb === 'accept-loss') return `Mount ${id.replace('.', ' on ')} anyway`;
  if (verb === 'resume-copy' && kind === 'database-copy')
    return `Resume ${id.replace('.', ' on ')}`;
  const replica = plan.nodes.find((node) => sqlServerId(node) === id);
  if (verb === 'resume-copy' && replica) return `Resume data movement to ${replica}`;
  if (verb === 'force-failover') return `Force failover to ${replica}`;
  if (plan.allDatabases.length !== 1 || plan.allDatabases[0]?.id !== id) return label;
  if (verb === 'restore-backup') return 'Restore the backup';
  return verb === 'bring-online' ? 'Mount the database' : label;
}

function withLoss(time: string, loss: RecoveryLoss, otherwise = ''): string {
  const lost = describeData(loss, 'change');
  return lost ? `${time}, loses ${lost}` : time + otherwise;
}

/** Rounds a time that rests on assumed waits, so that it does not look exact. */
const describeEstimate = (time: Milliseconds): string =>
  time < 3 * HOUR
    ? describeRoughly(Math.max(1, time), 5 * MINUTE)
    : describeDurationIn(10 * MINUTE, time);

/** True if a recovery replaces a disk whose contents the model does not simulate. */
function needsUnknownRestore(plan: Plan, { actions }: Recovery): boolean {
  return (
    !simulatesData(plan) &&
    actions.some(({ action }) => {
      const verb = verbOf({ action });
      const { part } = parseAction(plan, action);
      return (
        verb === 'repair' && part !== plan.quorum?.disk && plan.diskOf[part ?? ''] !== undefined
      );
    })
  );
}

/** Returns the first step of a recovery, with the cost of the whole. `isChoice` is true if there are two. */
export function recoveryStepOf(
  situation: Situation,
  recovery: Recovery,
  isChoice: boolean,
): NextStep {
  const { plan } = situation;
  const {
    actions: [first, second],
    waitsMs,
    takesMs,
    loss,
  } = recovery;
  const time = `${second ? 'Online in' : 'Takes'} about ${describeEstimate(waitsMs + takesMs)}`;
  return {
    action: first.action,
    label: labelOf(plan, first),
    cost: needsUnknownRestore(plan, recovery)
      ? 'The new disk needs a restore'
      : withLoss(time, loss, isChoice && simulatesData(plan) ? ', no data loss' : ''),
    readyAt: readyTimeOf(situation, parseAction(plan, first.action)),
  };
}

/** States the downtime that a repair causes, or else the duration of a long job. */
function describeRepairCost(before: Situation, after: Situation, { kind }: Fault): string {
  const service = sentenceCase(before.plan, serviceName(before.plan));
  if (!isOnline(after)) return `${service} stops`;
  const discarded = unsavedCommitsIn(before) - unsavedCommitsIn(after);
  if (discarded > 0) return `Discards ${describeCount(discarded, 'commit')}`;
  if (dataBalanceIn(before).atRisk.hasDivergedMail && dataBalanceIn(after).lost.hasDivergedMail)
    return 'Discards one side’s mail';
  const downtime = after.events
    .slice(before.events.length)
    .reduce(
      (sum, event) => sum + (event.kind === 'service-restored' ? event.values.outageMs : 0),
      0,
    );
  if (downtime > 0)
    return withLoss(`Offline for ${describeRoughly(downtime)}`, lossBetween(before, after));
  if (kind === 'replication' && deletedMailboxesOf(before, before.at).includes(true))
    return 'The copy will replay the deletion';
  return kind === 'reseed' || kind === 'backup' || kind === 'deletion'
    ? `Takes ${describeEstimate(after.at - before.at - SETTLING_TIME)}, with no downtime`
    : '';
}

/** The repair that comes next while the service is online. */
export interface NextRepair {
  readonly fault: Fault;
  readonly step: NextStep;
}

/** Returns the first repair that the model accepts, preferring one that leaves the service online. */
export function nextRepairOf(
  situation: Situation,
  faults: readonly Fault[],
): NextRepair | undefined {
  let disruptive: NextRepair | undefined;
  // No server needs a DAG copy's disk in order to start, and a server brings back a vote.
  const rankOf = ({ kind, part }: Fault): number =>
    Number(kind === 'device' && situation.plan.parts[part]?.kind === 'database-copy');
  for (const fault of faults.toSorted((one, other) => rankOf(one) - rankOf(other))) {
    const { repair } = fault;
    const after = repair && tryAction(situation, repair.action);
    if (!after) continue;
    const label = labelOf(situation.plan, repair);
    const step = {
      action: repair.action,
      label,
      cost: describeRepairCost(situation, after, fault),
    };
    if (isOnline(after)) return { fault, step };
    disruptive ??= { fault, step };
  }
  return disruptive;
}
