import { describeCount } from '#helpers';
import { describeDuration, HOUR, type Instant, type Plan } from '#model';
import { describeLoss, type CopySideView, type DiskView, type LogFileView } from '#presentation';
import { formatHours } from '../availability-format.ts';
import type { FigureVerdict } from '../verdict.ts';
import type { FigureTable, FigureText } from '../figure-text.ts';
import {
  RESPONSE_TIME,
  copiesAt,
  simulateActivation,
  type Activation,
  type FailedDisk,
} from './activation.ts';
import type { StepSettings } from './settings.ts';

export interface CopyState {
  readonly role: string;
  readonly logDisk: DiskView;
  readonly logs: readonly LogFileView[];
  readonly databaseDisk: DiskView;
  readonly databaseState: string;
}

export interface DiskFailureState {
  readonly copies: readonly CopyState[];
  readonly canCopyLogs: boolean;
  readonly verdict: FigureVerdict;
}

export interface DiskFailure {
  readonly disk: FailedDisk;
  readonly title: string;
  readonly steps: Readonly<Record<NonNullable<StepSettings['step']>, DiskFailureState>>;
}

type Picture = Pick<DiskFailureState, 'copies' | 'canCopyLogs'>;

function copyStateOf(
  role: string,
  { logDisk, database }: CopySideView,
  logs: readonly LogFileView[],
): CopyState {
  const { disk, tone, statusText } = database;
  const databaseDisk = disk.tone === 'online' ? { ...disk, tone } : disk;
  return { role, logDisk, logs, databaseDisk, databaseState: statusText };
}

function pictureAt({ run, copiedAt }: Activation, at: Instant): Picture {
  const [first, second] = copiesAt(run, at);
  // The activated copy reuses the number of a lost log, so its new logs would hide the gap.
  const [source, target] = copiesAt(run, Math.min(at, copiedAt));
  const isActivated = second.role === 'active';
  return {
    copies: [
      copyStateOf(isActivated ? 'Was active' : 'Active copy', first, source.logs),
      copyStateOf(isActivated ? 'Now active' : 'Passive copy', second, target.logs),
    ],
    canCopyLogs: first.logDisk.tone !== 'failed',
  };
}

function resultOf(activation: Activation, currentLog: string): DiskFailureState {
  const { loss, failedAt, onlineAt } = activation;
  const picture = pictureAt(activation, onlineAt);
  const lost = describeLoss(loss);
  const lostLogs = loss.logsLost > 0 ? 'The newest logs are lost' : 'The newest log is lost';
  const costs = [
    `Down for ${formatHours((onlineAt - failedAt) / HOUR)}`,
    lost !== '' && `${lost} lost`,
    loss.mailSentAgain > 0 && `${describeCount(loss.mailSentAgain, 'message')} redelivered`,
  ];
  const reason = picture.canCopyLogs
    ? `${currentLog} is still readable, so it is copied.`
    : `${currentLog} was still open, so it had no copy.`;
  return {
    ...picture,
    verdict: {
      tone: picture.canCopyLogs ? 'online' : 'failed',
      text: picture.canCopyLogs ? 'Nothing is lost' : lostLogs,
      details: [reason, costs.filter((cost) => cost !== false).join('; ')],
    },
  };
}

function simulateDiskFailure(plan: Plan, disk: FailedDisk): DiskFailure {
  const activation = simulateActivation(plan, disk);
  const before = pictureAt(activation, activation.failedAt - 1);
  const failure = pictureAt(activation, activation.failedAt);
  const currentLog = `Log ${failure.copies[0]?.logs.at(-1)?.log ?? ''}`;
  return {
    disk,
    title: `The ${disk} disk fails`,
    steps: {
      before: {
        ...before,
        verdict: {
          tone: 'online',
          text: 'Mail is online',
          details: [`${currentLog} is still open, so it has no copy yet.`],
        },
      },
      failure: {
        ...failure,
        verdict: {
          tone: 'failed',
          text: 'Mail is down',
          details: [
            `${currentLog} is on ${failure.canCopyLogs ? 'a working' : 'the failed'} disk.`,
          ],
        },
      },
      activation: resultOf(activation, currentLog),
    },
  };
}

/** Simulates the failure of each disk of the active copy. Throws `SettingError`. */
export const simulateDiskFailures = (plan: Plan): readonly DiskFailure[] => [
  simulateDiskFailure(plan, 'database'),
  simulateDiskFailure(plan, 'log'),
];

/** Lists the results, for print and the Markdown export. */
function diskFailureTableOf(failures: readonly DiskFailure[]): FigureTable {
  return {
    label: 'Result of each disk failure',
    note: `An administrator activates the passive copy ${describeDuration(RESPONSE_TIME)} after the failure.`,
    headings: ['Failure', 'Result', 'Cost'],
    rows: failures.map(({ title, steps: { activation } }) => {
      const { text, details: [reason = '', cost = ''] = [] } = activation.verdict;
      return [title, `${text}. ${reason}`, cost];
    }),
  };
}

export const diskFailuresTextOf = (failures: readonly DiskFailure[]): FigureText => ({
  title: 'Which disk failure loses data?',
  table: diskFailureTableOf(failures),
});
