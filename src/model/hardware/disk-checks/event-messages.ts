import { defineUndetectedFaultMessage } from '../../handlers.ts';
import { fault, redundancyChange, result } from '../../core/wording/headlines.ts';
import { diskName } from '../../core/wording/names.ts';
import { describeDuration } from '../../core/wording/time.ts';
import { eventIdsForAllVersions } from '../../core/wording/windows-events.ts';
import type { EventMessagesByKind } from '../../subsystem.ts';
import { you } from '../../core/wording/reader-actions.ts';

interface DiskCheckEvents {
  /** A disk is marked as dirty, which has no effect until it is next brought online. */
  'disk-marked-dirty': { disk: string };
  'disk-check-started': { disk: string; node: string; takesMs: number };
  'disk-check-ended': { disk: string };
}

declare module '../../subsystem.ts' {
  interface EventPayloads extends DiskCheckEvents {}
}

export const diskCheckEventMessages = {
  'disk-marked-dirty': defineUndetectedFaultMessage(({ values }, plan) => ({
    ...you('mark', `${diskName(plan, values.disk)} as dirty`),
    headline: fault(`${diskName(plan, values.disk)} is marked for a disk check`),
    why: 'There is no immediate effect. Windows detects that the disk is dirty the next time the disk is brought online.',
  })),
  'disk-check-started': {
    windowsEventIds: eventIdsForAllVersions(1066),
    describe: ({ values }, plan) => ({
      text: `${values.node} runs Chkdsk on ${diskName(plan, values.disk)}`,
      headline: result(
        'pending',
        `${values.node} must first check ${diskName(plan, values.disk)} for errors`,
      ),
      why: `The disk is marked as dirty, so Chkdsk runs for ${describeDuration(values.takesMs)}. Resources that depend on the disk must wait.${plan.quorum ? ' The cluster waits for Chkdsk to finish, however long it takes.' : ''}`,
    }),
  },
  'disk-check-ended': ({ values }, plan) => ({
    text: `Chkdsk finishes checking ${diskName(plan, values.disk)}`,
    headline: redundancyChange('online', 'the disk check is complete'),
    why: 'The disk can now come online.',
  }),
} satisfies EventMessagesByKind<keyof DiskCheckEvents>;
