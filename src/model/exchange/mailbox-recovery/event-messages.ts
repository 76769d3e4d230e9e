import type { EventMessagesByKind } from '../../subsystem.ts';
import { byAdministrator, result } from '../../core/wording/headlines.ts';
import { describeAssumedDuration } from '../../core/wording/time.ts';
import { you } from '../../core/wording/reader-actions.ts';

interface MailboxRecoveryEvents {
  'mailbox-recovery-started': { readonly copy: string; readonly takesMs: number };
  'mailbox-recovery-ended': { readonly copy: string; readonly isComplete: boolean };
}

declare module '../../subsystem.ts' {
  interface EventPayloads extends MailboxRecoveryEvents {}
}

export const mailboxRecoveryEventMessages = {
  'mailbox-recovery-started': ({ values }) => ({
    ...you('start', 'to recover the deleted mailbox'),
    headline: byAdministrator('starts to recover the mailbox'),
    why: `An administrator duplicates the suspended copy, replays the logs from before the deletion, and extracts the mailbox. ${describeAssumedDuration('the recovery', values.takesMs)}`,
  }),
  'mailbox-recovery-ended': ({ values }) =>
    values.isComplete
      ? {
          text: 'The mailbox is back in the active database',
          headline: result('online', 'the mailbox is back'),
          why: 'Replication can now resume without losing the mailbox.',
        }
      : {
          text: 'The recovery of the mailbox is interrupted',
          headline: result('failed', 'the recovery of the mailbox is interrupted'),
          why: 'In the simulation, the recovery needs the suspended copy and the active database until it ends.',
        },
} satisfies EventMessagesByKind<keyof MailboxRecoveryEvents>;
