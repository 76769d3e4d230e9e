// The sections of this site's articles that several causes link to.
import type { Source } from './stated-cause.ts';

export const RESUME_PROCEDURES: readonly Source[] = [
  {
    title: 'Suspend and resume replication in LCR (CCR uses the same commands)',
    url: '/articles/managing-local-continuous-replication/#suspend-and-resume-replication',
  },
  {
    title: 'Suspend, resume or reseed an SCR target',
    url: '/articles/standby-continuous-replication/#suspend-and-resume-scr',
  },
];
export const RESEED_PROCEDURES: readonly Source[] = [
  {
    title: 'Reseed the passive copy in LCR',
    url: '/articles/managing-local-continuous-replication/#reseed-the-passive-copy',
  },
  {
    title: 'Reseed the passive copy in CCR',
    url: '/articles/cluster-continuous-replication/#reseed-the-passive-copy',
  },
];
export const ACTIVATION_PROCEDURES: readonly Source[] = [
  {
    title: 'Activate the passive copy in LCR',
    url: '/articles/managing-local-continuous-replication/#activating-the-passive-copy',
  },
  {
    title: 'Activate the passive copy in CCR with a handoff',
    url: '/articles/cluster-continuous-replication/#perform-a-handoff',
  },
  {
    title: 'Activate an SCR target',
    url: '/articles/standby-continuous-replication/#activate-an-scr-target',
  },
];
/** For a fault that can be in either copy. A reseed deletes the passive copy, which may be the good one. */
export const EITHER_COPY_PROCEDURES: readonly Source[] = [
  ...ACTIVATION_PROCEDURES,
  ...RESEED_PROCEDURES.map(({ title, url }) => ({
    title: `${title}, only if the active copy is undamaged`,
    url,
  })),
];
