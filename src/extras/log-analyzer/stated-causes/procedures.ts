// The sections of this site's articles that several causes link to.
import type { Source } from './stated-cause.ts';

const onlyIf = (condition: string, procedures: readonly Source[]): readonly Source[] =>
  procedures.map(({ title, url }) => ({ title: `${title}, only if ${condition}`, url }));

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
/** A reseed deletes the passive copy, which may be the only good one. */
export const RESEED_PROCEDURES: readonly Source[] = onlyIf(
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
  ],
);
export const ACTIVATION_PROCEDURES: readonly Source[] = onlyIf(
  'the active copy is lost or damaged',
  [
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
  ],
);
