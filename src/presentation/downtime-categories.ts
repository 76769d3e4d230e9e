import { describeList } from '#model';
import type { Plan } from '#model';
import type { TimelineStepKind } from './timeline-steps.ts';

/** A category of recovery steps, shown as one row when the downtime of two runs is compared. */
export interface DowntimeCategory {
  readonly stepKinds: readonly TimelineStepKind[];
  /** The phrase that follows a duration, such as `to start Windows`. */
  readonly purpose: string;
  /** Nouns that name this category in the list of steps that took equally long in both runs. */
  readonly nouns: readonly string[];
}

/** Returns the names of the group's basic resources: disks, IP address and network name. */
function baseResourceNamesOf({ subject }: Plan): readonly string[] {
  const names = {
    'physical-disk': 'disks',
    'ip-address': 'IP address',
    'network-name': 'network name',
  };
  const types: readonly string[] = subject.resources.map(({ type }) => type);
  return Object.entries(names).flatMap(([type, name]) => (types.includes(type) ? [name] : []));
}

/** Returns the categories of downtime, in the order in which they usually occur. */
export function listDowntimeCategories(plan: Plan): readonly DowntimeCategory[] {
  const baseResources = baseResourceNamesOf(plan);
  return [
    {
      stepKinds: ['idle', 'automatic-wait'],
      purpose: 'with no recovery in progress',
      nouns: ['idle time'],
    },
    {
      stepKinds: ['unnoticed'],
      purpose: 'until the fault was noticed',
      nouns: ['noticing the fault'],
    },
    {
      stepKinds: ['silence', 'regroup', 'quorum'],
      purpose: 'to detect the failure and confirm quorum',
      nouns: ['failure detection', 'quorum'],
    },
    { stepKinds: ['closing'], purpose: 'to stop resources cleanly', nouns: ['stopping resources'] },
    { stepKinds: ['blocked'], purpose: 'while resources could not start', nouns: ['retries'] },
    { stepKinds: ['booting'], purpose: 'to start Windows', nouns: ['starting Windows'] },
    { stepKinds: ['restore'], purpose: 'to restore the backup', nouns: ['restoring the backup'] },
    {
      stepKinds: ['activation'],
      purpose: 'to activate the passive copy',
      nouns: ['activating the passive copy'],
    },
    {
      stepKinds: ['disks'],
      purpose: `to bring the ${describeList(baseResources)} online`,
      nouns: baseResources,
    },
    { stepKinds: ['services'], purpose: 'to start services', nouns: ['services'] },
    { stepKinds: ['database'], purpose: 'to mount the database', nouns: ['the database'] },
    {
      stepKinds: ['mailboxes'],
      purpose: 'to reassign mailboxes',
      nouns: ['reassigning mailboxes'],
    },
    {
      stepKinds: ['people', 'rest'],
      purpose: 'until clients could connect',
      nouns: ['client reconnection'],
    },
  ];
}
