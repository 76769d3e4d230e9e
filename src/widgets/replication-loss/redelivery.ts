// Follows a message and a draft that are in the same log when the log disk fails.
import type { Plan } from '#model';
import { SettingError, type FigureSettings } from '../figure-settings.ts';
import type { Verdict } from '../verdict.ts';
import { copiesAt, simulateActivation } from './activation.ts';

export const REDELIVERY_TITLE = 'Two changes in the same lost log';

export interface LostChange {
  readonly kind: 'message' | 'edit';
  readonly title: string;
  /** True if the transport dumpster sends the change again after the activation. */
  readonly isRedelivered: boolean;
  readonly verdicts: Readonly<Record<NonNullable<FigureSettings['step']>, Verdict>>;
}

export interface RedeliveryResults {
  /** The letter of the active copy's log disk. */
  readonly logDisk: string;
  readonly changes: readonly LostChange[];
}

const lostChangeOf = (kind: LostChange['kind'], title: string, lost: number): LostChange => ({
  kind,
  title,
  isRedelivered: lost === 0,
  verdicts: {
    before: { tone: 'pending', text: 'Not yet copied' },
    failure: { tone: 'failed', text: 'Not in the passive copy' },
    activation:
      lost === 0 ? { tone: 'online', text: 'Redelivered' } : { tone: 'failed', text: 'Lost' },
  },
});

/** Fails the log disk, and activates the passive copy. Throws `SettingError`. */
export function simulateRedelivery(plan: Plan): RedeliveryResults {
  const { run, failedAt, loss } = simulateActivation(plan, 'log');
  const [{ logDisk }] = copiesAt(run, failedAt);
  if (loss.mailSentAgain + loss.mailLost === 0 || loss.editsLost === 0)
    throw new SettingError(
      `the current log of scenario "${plan.scenario.id}" does not start with both a message and another change; use a scenario in which users write, such as lcr`,
    );
  return {
    logDisk: logDisk.letter.replace(':', ''),
    changes: [
      lostChangeOf('message', 'A message arrives', loss.mailLost),
      lostChangeOf('edit', 'You save a draft', loss.editsLost),
    ],
  };
}
