import { describeCount } from '#helpers';
import { describeDuration } from '#model';
import type { Target } from './types.ts';

/** Converts a key such as `copyStatus` to words. */
export const describeStateKey = (key: string): string =>
  key.replaceAll(/[A-Z]/g, ' $&').toLowerCase();

/** Words a target as an instruction, so that it cannot be mistaken for a result. */
export function describeTarget({
  label,
  at = 0,
  outage,
  messagesLost,
  never,
  refused,
  ...state
}: Target): string {
  const conditions = [
    outage?.atLeast !== undefined &&
      `Allow at least ${describeDuration(outage.atLeast)} of downtime`,
    outage?.atMost !== undefined && `Limit downtime to ${describeDuration(outage.atMost)}`,
    messagesLost !== undefined &&
      `Lose ${messagesLost === 0 ? 'no messages' : describeCount(messagesLost, 'message')}`,
    never && 'Avoid split-brain',
    refused && `Confirm that “${refused}” is refused`,
    ...Object.entries(state).map(
      ([key, value]) =>
        `After ${describeDuration(at)}, ${describeStateKey(key)} must be ${String(value)}`,
    ),
  ];
  return label ?? conditions.filter(Boolean).join('. ');
}
