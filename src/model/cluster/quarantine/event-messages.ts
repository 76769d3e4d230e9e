import { describeCount } from '#helpers';
import { defineLogOnlyMessage } from '../../handlers.ts';
import { byAdministrator, result, turningPoint } from '../../core/wording/headlines.ts';
import { describeDuration } from '../../core/wording/time.ts';
import { eventIdsForAllVersions } from '../../core/wording/windows-events.ts';
import type { EventMessagesByKind } from '../../subsystem.ts';
import { you } from '../../core/wording/reader-actions.ts';

export const quarantineEventMessages = {
  'node-quarantined': {
    windowsEventIds: eventIdsForAllVersions(1672),
    describe: ({ values }, { scenario }) => ({
      text: `${values.node} is quarantined for ${describeDuration(values.forMs)}`,
      headline: result(
        'failed',
        `${values.node} is quarantined for ${describeDuration(values.forMs)}`,
      ),
      why: `${values.node} has left the cluster unexpectedly ${describeCount(values.departures, 'time')} within ${describeDuration(scenario.parameters.quarantinePeriod)}. To end the quarantine early, run Start-ClusterNode -ClearQuarantine.`,
    }),
  },
  'quarantine-ended': defineLogOnlyMessage(({ values }) => ({
    text: `${values.node} is allowed to rejoin the cluster`,
    headline: turningPoint('pending', `${values.node}’s quarantine ends`),
    why: 'The quarantine has ended.',
  })),
  'quarantine-cleared': ({ values }) => ({
    ...you('clear', `${values.node}’s quarantine`),
    headline: byAdministrator(`clears ${values.node}’s quarantine`),
    why: `${values.node} tries to rejoin the cluster immediately. Clearing the quarantine does not fix the cause of the failures.`,
  }),
} satisfies EventMessagesByKind<'node-quarantined' | 'quarantine-ended' | 'quarantine-cleared'>;
