import type { TimelineStepKind } from './timeline-steps.ts';

/** A category of recovery steps, shown as one row when the downtime of two runs is compared. */
export interface DowntimeCategory {
  readonly stepKinds: readonly TimelineStepKind[];
  /** Phrases that complete the sentence "Run A spent more time …". */
  readonly activities: readonly string[];
}

/** The categories of downtime, in the order in which they usually occur. */
export const DOWNTIME_CATEGORIES: readonly DowntimeCategory[] = [
  { stepKinds: ['idle', 'automatic-wait'], activities: ['waiting for recovery to start'] },
  { stepKinds: ['unnoticed'], activities: ['waiting for the fault to be noticed'] },
  {
    stepKinds: ['silence', 'regroup', 'quorum'],
    activities: ['detecting the failure', 'confirming quorum'],
  },
  { stepKinds: ['closing'], activities: ['stopping resources cleanly'] },
  { stepKinds: ['blocked'], activities: ['waiting for resources that could not start'] },
  { stepKinds: ['booting'], activities: ['starting Windows'] },
  { stepKinds: ['restore'], activities: ['restoring the backup'] },
  { stepKinds: ['activation'], activities: ['activating the passive copy'] },
  { stepKinds: ['disks'], activities: ['bringing resources online'] },
  { stepKinds: ['services'], activities: ['starting services'] },
  { stepKinds: ['database'], activities: ['mounting the database'] },
  { stepKinds: ['mailboxes'], activities: ['reassigning mailboxes'] },
  { stepKinds: ['people', 'rest'], activities: ['waiting for clients to reconnect'] },
];
