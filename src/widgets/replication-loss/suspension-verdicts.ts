import { describeCount, formatCount } from '#helpers';
import type { FigureVerdict } from '../verdict.ts';
import type { Suspension } from './dumpster.ts';

function lossVerdictOf({ messagesLost, draftsLost }: Suspension): FigureVerdict {
  const details = [`${describeCount(draftsLost, 'draft')} lost`];
  return messagesLost > 0
    ? { tone: 'failed', text: `${describeCount(messagesLost, 'message')} lost`, details }
    : { tone: draftsLost > 0 ? 'pending' : 'online', text: 'No messages lost', details };
}

/** Returns the verdicts on the lost data and on the redelivered mail. */
export function suspensionVerdictsOf(suspension: Suspension): readonly FigureVerdict[] {
  const { redelivered } = suspension;
  return [
    lossVerdictOf(suspension),
    {
      tone: redelivered > 0 ? 'online' : 'pending',
      text: `${formatCount(redelivered)} redelivered`,
      details: ['after the log disk fails'],
    },
  ];
}
