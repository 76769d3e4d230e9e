// Names the state of each lane of the sequence view at one instant.
import { capitalised, getById } from '#helpers';
import {
  canAccessDisk,
  describeDuration,
  nameOf,
  type Instant,
  type Plan,
  type World,
} from '#model';
import {
  isTryingToJoin,
  nodeActivityOf,
  type DisplayStatus,
  type NarratedRun,
  type NodeActivity,
} from '#presentation';

export interface SequenceLabel {
  readonly tone: DisplayStatus | 'owner';
  readonly text: string;
  /** The text to use where there is little room. */
  readonly short: string;
  /** The state of the quorum disk's reservation. */
  readonly lock?: 'held' | 'open';
}

export const label = (tone: SequenceLabel['tone'], text: string, short = text): SequenceLabel => ({
  tone,
  text,
  short,
});

const ACTIVITY_LABELS: Readonly<Partial<Record<NodeActivity, SequenceLabel>>> = {
  off: label('failed', 'Powered off', 'Off'),
  hung: label('failed', 'Hung'),
  stopped: label('failed', 'Cluster service stops', 'Stops'),
  starting: label('pending', 'Starts'),
  leaving: label('pending', 'Leaves'),
  'shutting-down': label('pending', 'Shuts down'),
  regrouping: label('pending', 'Regroups', 'Regroup'),
};

function arbitrationStateOf(
  { execution }: NarratedRun,
  { id, leader, membershipStage }: World['nodes'][number],
): SequenceLabel {
  // One node arbitrates for its whole partition.
  if (leader !== id) return label('pending', `Waits for ${leader}`, 'Waits');
  if (membershipStage.value === 'defending')
    return label('online', 'Defends its ownership', 'Defends');
  if (membershipStage.value === 'reserved') return label('online', 'Wins the lock', 'Wins');
  const cause = execution.occurrences[membershipStage.cause];
  return cause?.kind === 'quorum-challenged'
    ? label('pending', `Waits ${describeDuration(cause.values.waitMs)}`, 'Waits')
    : label('pending', 'Waits');
}

export const quorumDiskOf = (plan: Plan, world: World): World['disks'][number] | undefined =>
  world.disks.find(({ id }) => id === plan.quorum?.disk);

export function nodeStateAt(run: NarratedRun, id: string, at: Instant): SequenceLabel {
  const world = run.worldAt(at);
  const activity = nodeActivityOf(run.plan, world, id);
  if (activity === 'arbitrating') return arbitrationStateOf(run, getById(world.nodes, id));
  if (isTryingToJoin(run.plan, world, id)) return label('pending', 'Tries to join', 'Joining');
  const known = ACTIVITY_LABELS[activity];
  if (known) return known;
  const detection = run.execution.occurrences
    .filter((event) => event.kind === 'node-declared-down')
    .find(({ at: end, values }) => values.by === id && end - values.silentMs <= at && at < end);
  if (detection) return label('pending', `Misses ${detection.values.missed} heartbeats`);
  // On two lanes at once, "Has quorum" would look like a split-brain.
  const holder = quorumDiskOf(run.plan, world)?.reservation.value ?? id;
  return label('online', holder === id ? 'Has quorum' : 'Up', 'Up');
}

/** Returns the state of the quorum disk or, if the cluster has none, of the witness. */
export function arbiterStateAt(run: NarratedRun, at: Instant): SequenceLabel {
  const world = run.worldAt(at);
  const disk = quorumDiskOf(run.plan, world);
  if (!disk) {
    const { tone = 'offline', statusText = '' } = run.frameAt(at).witness ?? {};
    return label(tone === 'online' ? 'owner' : tone, capitalised(statusText));
  }
  if (!world.nodes.some((node) => canAccessDisk(run.plan, world, node, disk).holds))
    return label('failed', 'Unreachable');
  const holder = disk.reservation.value;
  return holder === null
    ? { ...label('offline', 'Free'), lock: 'open' }
    : { ...label('owner', `Reserved by ${holder}`, nameOf(run.plan, holder)), lock: 'held' };
}
