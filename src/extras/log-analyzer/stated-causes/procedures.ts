// The sections of this site's articles that several causes link to.
import type { Procedure } from './stated-cause.ts';

const onlyIf = (condition: string, procedures: readonly Procedure[]): readonly Procedure[] =>
  procedures.map((procedure) => ({
    ...procedure,
    title: `${procedure.title}, only if ${condition}`,
  }));

export const RESUME_PROCEDURES: readonly Procedure[] = [
  {
    title: 'Suspend and resume replication in LCR (CCR uses the same commands)',
    url: '/articles/managing-local-continuous-replication/#suspend-and-resume-replication',
  },
  {
    title: 'Suspend and resume an SCR target',
    url: '/articles/standby-continuous-replication/#suspend-and-resume-scr',
  },
];
/** A reseed deletes the passive copy, which may be the only good one. */
export const RESEED_PROCEDURES: readonly Procedure[] = onlyIf(
  'the active copy is healthy and mounted',
  [
    {
      title: 'Reseed the passive copy in LCR',
      url: '/articles/managing-local-continuous-replication/#reseed-the-passive-copy',
    },
    {
      title: 'Reseed the passive copy in CCR',
      url: '/articles/cluster-continuous-replication/#reseed-the-passive-copy',
    },
    {
      title: 'Reseed an SCR target',
      url: '/articles/standby-continuous-replication/#seed-an-scr-target',
    },
  ],
);
export const ACTIVATION_PROCEDURES: readonly Procedure[] = onlyIf(
  'the active copy is lost or damaged, and the passive copy is intact',
  [
    {
      title: 'Activate the passive copy in LCR',
      url: '/articles/managing-local-continuous-replication/#activating-the-passive-copy',
    },
    {
      title: 'Activate a Healthy copy in CCR with a handoff',
      url: '/articles/cluster-continuous-replication/#perform-a-handoff',
    },
    {
      title: 'Activate an SCR target',
      url: '/articles/standby-continuous-replication/#activate-an-scr-target',
    },
  ],
);
export const LOSSY_MOUNT_PROCEDURES: readonly Procedure[] = onlyIf(
  'you cannot wait for the failed server and accept the data loss',
  [
    {
      title: 'Mount a database after a lossy failover in CCR',
      url: '/articles/cluster-continuous-replication/#mount-a-database-after-a-lossy-failover',
    },
    {
      title: 'Activate a DAG copy that is missing logs',
      url: '/articles/managing-database-availability-groups/#activate-a-copy-that-is-missing-logs',
      isForDag: true,
    },
  ],
);
export const SITE_FAILURE_PROCEDURES: readonly Procedure[] = onlyIf(
  'a site has failed, its members are confirmed to be stopped and the DAG has lost quorum',
  [
    {
      title: 'Perform a datacentre switchover',
      url: '/articles/managing-database-availability-groups/#perform-a-datacentre-switchover',
      isForDag: true,
    },
  ],
);
