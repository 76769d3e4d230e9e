// The ending of a run whose service is down: the present obstacle and the way around it.
import {
  MINUTE,
  getOrThrow,
  sqlServerId,
  databaseCopiesOf,
  describeDuration,
  describeList,
  isMounted,
  verbOf,
  sentence,
  type Plan,
  type FaultKind,
} from '#model';
import { namesOfComponent } from '../attention/event-names.ts';
import { layersOfPart } from '../attention/layers.ts';
import { hasSecondCopy } from '../outcome/data-at-risk.ts';
import { simulatesData } from '../outcome/data-balance.ts';
import { hostNodeOf } from '../outcome/service-state.ts';
import { partName, type Fault } from '../recovery/faults.ts';
import {
  describeRecoverySteps,
  findRecoveries,
  type Recovery,
} from '../recovery/recovery-actions.ts';
import type { Situation } from '../recovery/trial.ts';
import { ADMIN_RESPONSE_MS, REPAIR_TIME_MS, readyTimeOf } from '../recovery/waits.ts';
import { adviceOn, hasDatabaseFile, precautionFor } from './advice.ts';
import { clauseFor, clausesFor } from './fault-summary.ts';
import { describeRecoveryTime, recoveryStepOf } from './next-step.ts';
import { labelOf } from './step-label.ts';
import { isActiveStorage } from '../recovery/storage-roles.ts';
import { isProcessFault } from './survival.ts';
import { takeoverBlockerIn, type TakeoverBlocker } from './takeover-blocker.ts';
import type { Ending } from './types.ts';
import { paragraph, serviceName } from './wording.ts';

const ASSUMED_WAITS = `The simulation assumes that an administrator responds after ${describeDuration(ADMIN_RESPONSE_MS)}, and that failed storage is replaced after ${describeDuration(REPAIR_TIME_MS)}. The administrator then needs another ${describeDuration(ADMIN_RESPONSE_MS)} to prepare any further step. Restoring power or reconnecting a cable takes no extra time here. The Compare designs page assumes that such hardware must be replaced too.`;

const everyNode = ({ nodes }: Plan): string => (nodes.length === 2 ? 'both nodes' : 'all nodes');

const withoutArticle = (name: string): string => name.replace(/^the /, '');

/** True for a fault on the disk of a DAG copy whose database is not mounted anywhere. */
function isDismountedCopy({ world }: Situation, { part, kind }: Fault): boolean {
  const copy = world.databaseCopies.find(({ id }) => id === part);
  if (!copy || kind === 'replication' || copy.disk.value === 'works') return false;
  return !databaseCopiesOf(world, copy.database).some(isMounted);
}

/** Picks the fault to name: lost storage or files, then one that the recovery repairs or works around. */
function obstacleOf(
  situation: Situation,
  faults: readonly Fault[],
  recovery: Recovery | null,
): Fault | undefined {
  const host = hostNodeOf(situation.plan, situation.world);
  const repaired = (recovery?.actions ?? []).flatMap(
    ({ action }) => faults.find(({ repair }) => repair?.action === action) ?? [],
  );
  const mainFault =
    faults.find(({ kind }) => kind === 'site') ??
    faults.find(({ kind, part }) => kind === 'device' && isActiveStorage(situation, part)) ??
    repaired.find(({ kind }) => kind === 'server') ??
    faults.find(({ kind }) => kind === 'files') ??
    faults.find((fault) => isDismountedCopy(situation, fault));
  if (mainFault) return mainFault;
  if (repaired[0] && repaired[0].repair?.action === recovery?.actions[0].action) return repaired[0];
  const isBlocking = ({ kind, part }: Fault): boolean =>
    kind === 'missing-log' ||
    ((kind === 'server' || kind === 'process') && [host, sqlServerId(host)].includes(part)) ||
    (kind !== 'disk-filling' && kind !== 'dirty' && isActiveStorage(situation, part));
  return faults.find(isBlocking) ?? repaired[0];
}

const BLOCKERS: Readonly<Record<TakeoverBlocker, string>> = {
  'no-node': 'no node is running',
  'no-quorum': 'the cluster has no quorum',
  'copy-behind': 'the remaining copy cannot mount automatically',
  dac: 'DAC mode prevents mounting',
  'failover-limit': 'the cluster has reached its failover limit',
  'asynchronous-primary': 'an asynchronous primary cannot fail over automatically',
  'no-replica': 'no replica can take over automatically',
};

/** The faults that can cost a vote, or keep the voters apart. */
const QUORUM_FAULTS: ReadonlySet<FaultKind> = new Set([
  'connection',
  'device',
  'server',
  'startup',
  'membership',
]);

function describeLostVotes({ plan }: Situation, faults: readonly Fault[]): string {
  const lost = faults.filter(
    ({ kind, part }) =>
      plan.parts[part]?.kind === 'witness' ||
      (QUORUM_FAULTS.has(kind) && plan.parts[part]?.kind !== 'database-copy'),
  );
  return describeList(clausesFor(lost));
}

function describeStorageObstacle(situation: Situation, { part, text }: Fault): string {
  const { plan, world } = situation;
  const { kind } = getOrThrow(plan.parts, part);
  const holds = plan.diskOf[part]?.holds;
  if (kind !== 'disk' && kind !== 'array') return text;
  if (plan.copies.length === 0 && plan.nodes.length > 1)
    return `${everyNode(plan)} need the failed ${withoutArticle(partName(plan, part))}`;
  if (plan.copies.length > 0 && !isActiveStorage(situation, part)) return text;
  const storage = kind === 'disk' ? `${holds === 'logs' ? 'log' : holds} disk` : 'storage';
  if (plan.copies.some((copy) => hasSecondCopy({ plan, world, copy })))
    return `the active copy has lost its ${storage}`;
  const disks = [...world.databases, ...world.copies].flatMap((copy) => copy.disks);
  if (plan.copies.length > 0 && disks.every((disk) => world.disks[disk]?.state.value === 'failed'))
    return 'both copies are gone, because all their disks have failed';
  if (holds !== 'database' && !hasDatabaseFile(situation))
    return `${text}, and no copy of the database is left`;
  if (plan.copies.length > 0) return `the active ${storage} has failed, and no other copy works`;
  if (kind === 'array') return 'a storage outage has cut off the database’s only copy';
  return holds === 'logs'
    ? 'the database cannot run without its failed log disk'
    : 'the database’s only copy is on the failed disk';
}

/** Says what has to be started manually once nothing prevents it. */
function describeOfflinePart({ plan, events }: Situation, { part, text }: Fault): string {
  const { kind } = getOrThrow(plan.parts, part);
  const action = events.findLast(({ rule }) => rule === null);
  if (action?.kind.endsWith('taken-offline'))
    return `an administrator took ${partName(plan, action.subject)} offline`;
  if (action && !plan.quorum && isProcessFault(action))
    return `${partName(plan, action.subject)} is down, and there is no cluster to restart it`;
  if (kind === 'group')
    return `${partName(plan, part)} can run again, but it must be brought online`;
  if (kind !== 'storage-group' && plan.resources[part]?.type !== 'mailbox-database') return text;

  return action?.kind === 'array-repaired' || action?.kind === 'path-mended'
    ? 'the disks work again, but the database must be mounted'
    : 'the database is intact, but it must be mounted';
}

type Explanation = readonly [headline: string, cause?: string];

/** Explains an outage in which the cluster, if there is one, has nothing to decide. */
function explainLocalFault(situation: Situation, fault: Fault): Explanation | undefined {
  const { plan, world } = situation;
  const { kind, part, text } = fault;
  const partKind = getOrThrow(plan.parts, part).kind;
  if (kind === 'disk-full' && partKind === 'database-copy')
    return [text, 'Exchange keeps every log that another copy still needs'];
  if (kind === 'disk-full') return [`${partName(plan, part)} is full, so the database cannot run`];
  if (kind === 'missing-log') return [`${text}, so the database cannot run`];
  if (kind === 'offline' && partKind !== 'witness') return [describeOfflinePart(situation, fault)];
  if (kind === 'process' && !plan.quorum) return [describeOfflinePart(situation, fault)];
  if (kind === 'files' || kind === 'site') return [text];
  if (partKind === 'disk' || partKind === 'array')
    return [describeStorageObstacle(situation, fault)];
  if (kind !== 'server') return undefined;
  if (plan.nodes.length === 1) {
    const hasTwoCopies = plan.copies.some((copy) => hasSecondCopy({ plan, world, copy }));
    return [
      `${text}, and ${hasTwoCopies ? 'both copies are inside it' : 'there is no other server'}`,
    ];
  }
  return world.nodes.every(({ system }) => system.value === 'down')
    ? [`${everyNode(plan)} are powered off`]
    : undefined;
}

function explainOutage(
  situation: Situation,
  fault: Fault | undefined,
  faults: readonly Fault[],
): Explanation {
  const { plan, world } = situation;
  const blocker = takeoverBlockerIn(situation);
  // Bringing a group online resets its failover count, but the limit is why it went offline.
  if (blocker === 'failover-limit' && fault?.kind === 'offline')
    return [BLOCKERS[blocker], clauseFor(faults[0] ?? fault, faults)];
  const local = fault && explainLocalFault(situation, fault);
  if (local) return local;
  const text = fault ? clauseFor(fault, faults) : '';
  if (blocker)
    return [
      BLOCKERS[blocker],
      (blocker === 'no-quorum' && describeLostVotes(situation, faults)) || text,
    ];
  if (!fault)
    return [
      `${plan.allDatabases.length > 0 ? 'the database cannot mount' : `${partName(plan, plan.subject.id)} cannot start`} on ${hostNodeOf(plan, world)}`,
    ];
  const { kind, part } = fault;
  const partKind = getOrThrow(plan.parts, part).kind;
  if (partKind === 'path' && isActiveStorage(situation, part))
    return ['the database cannot reach its disks', text];
  if (kind === 'server' && plan.quorum) return ['no other node can take over', text];
  const isClientNetwork = plan.scenario.networks.some(
    ({ id, role }) =>
      role !== 'internal' && (id === part || (!plan.quorum && part.endsWith(`.${id}`))),
  );
  if ((isClientNetwork || partKind === 'link') && !fault.isPartial)
    return [`users are cut off from ${serviceName(plan)}`, text];
  // A cluster usually survives one lost connection, so the second is part of the explanation.
  const second = faults.find((other) => other !== fault && other.kind === 'connection');
  return second && kind === 'connection' ? [text, `also, ${second.text}`] : [text];
}

/** Names the last step of a recovery, or says why its only step is needed. */
function describeWayOn(
  situation: Situation,
  best: Recovery | null,
  alternative: Recovery | null,
): string {
  if (!best) return 'No repair in this simulation restores the service.';
  const { plan } = situation;
  const last = best.actions.slice(1).at(-1);
  if (last)
    return `After the repair, an administrator must ${labelOf(situation, last).replace(/^./, (letter) => letter.toLowerCase())}.`;
  const verbs = [best, alternative].flatMap((recovery) =>
    recovery ? verbOf(recovery.actions[0]) : [],
  );
  const [copy] = plan.copies;
  if (copy && verbs.includes('activate-copy') && !plan.quorum)
    return `Exchange never activates ${partName(plan, copy.id)} automatically.`;
  if (copy && verbs.includes('move'))
    return 'The other node has a copy, but an administrator must switch to it.';
  if (verbs.includes('accept-loss'))
    return 'The best remaining copy is too far behind to mount automatically.';
  if (!verbs.includes('restore-backup')) return '';
  return best.loss.messages + best.loss.logs > 0
    ? 'Without a complete series of logs, a restore cannot recover the newer mail.'
    : 'Restoring the backup and replaying the logs loses nothing.';
}

/** Names the fault that the main button repairs, if the headline is about another part. */
function describeOtherFault(
  faults: readonly Fault[],
  obstacle: Fault | undefined,
  best: Recovery | null,
): string {
  const next = best && faults.find(({ repair }) => repair?.action === best.actions[0].action);
  return next && next.part !== obstacle?.part && next.repair?.action !== obstacle?.repair?.action
    ? `Also, ${next.text}.`
    : '';
}

const DATA_FAULTS: ReadonlySet<FaultKind> = new Set(['site', 'files', 'missing-log', 'backup']);

/** Explains why a failed array costs less than one failed disk, whose data is destroyed. */
function describeIntactData({ plan, world }: Situation, faults: readonly Fault[]): string {
  const isArrayOutage =
    faults.some(({ part }) => plan.parts[part]?.kind === 'array') &&
    faults.every(({ kind }) => !DATA_FAULTS.has(kind)) &&
    world.disks.every(({ state }) => state.value === 'working');
  return isArrayOutage ? 'The data on the disks is intact.' : '';
}

/** Explains why a button takes longer than the same plug or cable does in the diagram. */
function describeResponseTime(situation: Situation, best: Recovery | null): string {
  const first = best?.actions[0];
  if (!first || !['power-on', 'mend'].includes(verbOf(first))) return '';
  const minutes = Math.round((readyTimeOf(situation, first.action) - situation.at) / MINUTE);
  return minutes > 0
    ? `The estimate assumes ${describeDuration(minutes * MINUTE)} until an administrator acts.`
    : '';
}

const WAITS = {
  repair: 'the fault is repaired',
  restore: 'the backup is restored',
  administrator: 'an administrator acts',
} as const;

function describeWait(
  { plan, world }: Situation,
  waitsFor: keyof typeof WAITS,
  willRecover: boolean,
): string {
  const affected = world.service.value === 'degraded' ? 'the database' : serviceName(plan);
  return sentence(
    plan,
    `${affected} stays down until ${WAITS[waitsFor]}${willRecover ? ' or the cluster retries' : ''}`,
  );
}

const needsHardware = ({ needsRepair, actions }: Recovery): boolean =>
  needsRepair || actions.map(verbOf).includes('power-on');

/** `willRecover` is true if a much later retry would end the outage without an administrator. */
export function outageEndingOf(
  situation: Situation,
  faults: readonly Fault[],
  willRecover: boolean,
): Omit<Ending, 'canContinue'> {
  const { plan } = situation;
  const { best, alternative } = findRecoveries(situation);
  const recoveries = [best, alternative].flatMap((recovery) => recovery ?? []);
  const obstacle = obstacleOf(situation, faults, best);
  const [headline, cause] = explainOutage(situation, obstacle, faults);
  // A new disk is empty, so the repair does not end an outage that also needs a restore.
  const lastStep = best?.actions.map(verbOf).includes('restore-backup') ? 'restore' : 'repair';
  const waitsFor = recoveries.every(needsHardware) ? lastStep : 'administrator';
  return {
    state: 'down',
    waitsFor,
    headline: sentence(plan, headline),
    cause:
      (cause && sentence(plan, cause)) ||
      describeOtherFault(faults, obstacle, best) ||
      describeWayOn(situation, best, alternative) ||
      describeWait(situation, waitsFor, willRecover),
    detail:
      precautionFor(situation, faults, recoveries) ||
      describeIntactData(situation, faults) ||
      describeResponseTime(situation, best),
    warning: '',
    why: paragraph(
      best && paragraph(describeRecoverySteps(best), describeRecoveryTime(best)),
      !simulatesData(plan) &&
        'The simulation does not model this service’s data, so its times include no restore.',
      adviceOn(situation, obstacle, recoveries),
      best && ASSUMED_WAITS,
    ),
    partNames: namesOfComponent(plan, obstacle?.part ?? plan.subject.id),
    layers: obstacle ? layersOfPart(plan, obstacle.part) : [],
    next: best && recoveryStepOf(situation, best, alternative !== null),
    alternative: alternative && recoveryStepOf(situation, alternative, true),
  };
}
