import { describeCount, describeDuration } from '#model';
import type { Target } from './types.ts';

export const describeLostMail = (count: number): string =>
  count === 0 ? 'No messages lost' : `${describeCount(count, 'message')} lost`;

/** Converts a key such as `copyStatus` to words. */
export const describeStateKey = (key: string): string =>
  key.replaceAll(/[A-Z]/g, ' $&').toLowerCase();

export function describeTarget({
  label,
  at = 0,
  outage,
  messagesLost,
  never,
  ...state
}: Target): string {
  const conditions = [
    outage?.atLeast !== undefined && `At least ${describeDuration(outage.atLeast)} of downtime`,
    outage?.atMost !== undefined && `At most ${describeDuration(outage.atMost)} of downtime`,
    messagesLost !== undefined && describeLostMail(messagesLost),
    never && 'No split-brain',
    ...Object.entries(state).map(
      ([key, value]) => `After ${describeDuration(at)}, ${describeStateKey(key)}: ${String(value)}`,
    ),
  ];
  return label ?? conditions.filter(Boolean).join('. ');
}
