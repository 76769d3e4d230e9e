// The two lines of an ending's button: its label and its cost.
import { describeCount } from '#helpers';
import {
  describeDurationIn,
  describeRoughly,
  HOUR,
  MINUTE,
  parseAction,
  sqlServerId,
  traitsOf,
  verbOf,
  type ActionButton,
  type Milliseconds,
  type Plan,
} from '#model';
import { describeData, listData, type DataAmount } from '../../phrases/describe-loss.ts';
import type { Fault } from '../../recovery/faults.ts';
import type { Clauses, With } from './names.ts';

/** Returns a menu's label without the loss, which the ending states. A mount may also start Exchange. */
export function labelOf(
  plan: Plan,
  faults: readonly Fault[],
  { action, label }: ActionButton,
): string {
  if (action.includes('\n')) return label;
  const verb = verbOf({ action });
  const id = parseAction(plan, action).part ?? '';
  const kind = plan.parts[id]?.kind;
  if (verb === 'accept-loss') return `Mount ${id.replace('.', ' on ')} anyway`;
  const replica = plan.nodes.find((node) => sqlServerId(node) === id);
  if (verb === 'resume-copy' && replica) return `Resume data movement to ${replica}`;
  if (verb === 'force-failover') return `Force failover to ${replica}`;
  const isOnlyDatabase = plan.allDatabases.length === 1 && plan.allDatabases[0]?.id === id;
  if (verb !== 'bring-online' || !(isOnlyDatabase || kind === 'storage-group')) return label;
  const isStoreDown = faults.some(
    (fault) => fault.kind === 'process' && plan.resources[fault.part]?.type === 'information-store',
  );
  return isStoreDown ? 'Start Exchange and mount the database' : label;
}

/** Rounds a time that rests on assumed waits, so that it does not look exact. */
export const describeEstimate = (time: Milliseconds): string =>
  time < 3 * HOUR ? describeRoughly(Math.max(1, time)) : describeDurationIn(10 * MINUTE, time);

function withLoss(time: string, loss: Partial<DataAmount>, otherwise = ''): string {
  const lost = describeData(loss);
  return lost ? `${time}, loses ${lost}` : time + otherwise;
}

/** The characters that fit in the second line of a button. */
const MAX_COST_LENGTH = 54;

/** States the whole outage and its loss. A long cost keeps the time and the loss, in fewer words. */
function describeOutageCost(facts: With<'recovery' | 'ms', { comparesLoss: boolean }>): string {
  const { actions, loss } = facts.recovery;
  const time = describeEstimate(facts.ms);
  const steps = actions.length > 1 ? `, ${actions.length} steps` : '';
  const noLoss = `, no data loss${traitsOf(actions[0]).givesUpRedundancy ? ' in this run' : ''}`;
  const otherwise = facts.comparesLoss ? noLoss : '';
  const lost = listData(loss).join(', ');
  const brief = lost ? `, loses ${lost}` : otherwise;
  const wordings = [
    withLoss(`total outage about ${time}${steps}`, loss, otherwise),
    `total outage ${time}${steps}${brief}`,
    `outage ${time}${steps}${brief}`,
  ];
  return wordings.find(({ length }) => length <= MAX_COST_LENGTH) ?? `outage ${time}${brief}`;
}

export const COST_CLAUSES = {
  'total-outage': describeOutageCost,
  'needs-restore': 'the new disk needs a restore',
  stops: ({ service }: With) => `${service} stops`,
  'discards-commits': ({ count }: With<'count'>) => `discards ${describeCount(count, 'commit')}`,
  'discards-mail': 'discards one side’s mail',
  downtime: ({ ms, loss }: With<'ms' | 'loss'>) =>
    withLoss(`offline for ${describeRoughly(ms)}`, loss),
  'replays-deletion': 'the copy will replay the deletion',
  'keeps-mailbox': 'keeps the mailbox in the copy',
  duration: ({ ms }: With<'ms'>) => `done in about ${describeEstimate(ms)}`,
} satisfies Clauses;
