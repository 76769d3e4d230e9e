import { getById } from '#helpers';
import { formatHours, formatNumber } from '../availability-format.ts';
import { CCR_DISK_CAVEAT } from '../ccr-disk-caveat.ts';
import type { FigureVerdict } from '../verdict.ts';
import type { FigureTable, FigureText } from '../figure-text.ts';
import type { RecoverySettings } from './settings.ts';

export type RecoveryDesign = NonNullable<RecoverySettings['design']>;

export const RECOVERY_DESIGNS: readonly {
  readonly id: RecoveryDesign;
  readonly label: string;
  readonly remedy: string;
  readonly lesson: string;
  readonly recovery: string;
}[] = [
  {
    id: 'backup',
    label: 'No spare',
    remedy: 'New disks, then a restore',
    lesson: 'Every change since the last backup is lost.',
    recovery:
      'The only copy of the database and its logs is lost. Replacing the disks is assumed to take 4 hours. An administrator then restores the nightly backup.',
  },
  {
    id: 'lcr',
    label: 'Copy',
    remedy: 'Switch to the copy',
    lesson: 'With a second copy, only the latest changes are lost.',
    recovery:
      'Local continuous replication keeps a second copy on other disks. An administrator activates it after 10 minutes. Only the current log had not been copied.',
  },
  {
    id: 'scc',
    label: 'Server',
    remedy: 'New disks, then a restore',
    lesson: 'A second server does not help if it shares the failed disks.',
    recovery:
      'The two servers of a single copy cluster share the failed disks. Replacing the disks is assumed to take 4 hours. An administrator then restores the nightly backup.',
  },
  {
    id: 'ccr',
    label: 'Both',
    remedy: 'Manual failover (assumed)',
    lesson: 'A copy on a second server misses only the latest changes.',
    recovery: `Cluster continuous replication keeps a copy on a second server. An administrator fails over after 10 minutes. The figure ${CCR_DISK_CAVEAT}`,
  },
];

/** The times from the last backup to the failure that the reader can choose, in hours. */
export const BACKUP_AGES = { min: 1, max: 24, step: 0.5 } as const;

/** The result of one run. It is a tuple because a page contains one for each design and age. */
export type RecoveryResult = readonly [
  downtimeSeconds: number,
  lossSeconds: number,
  messagesLost: number,
  /** Null after a restore, which loses every change since the backup. */
  draftsLost: number | null,
  messagesRedelivered: number,
];

/** Each design's results, in order of backup age. */
export type RecoveryResults = Readonly<Record<RecoveryDesign, readonly RecoveryResult[]>>;

/** One failure, measured against the objectives. Durations are in hours. */
export interface Incident extends Required<
  Pick<RecoverySettings, 'design' | 'age' | 'rpo' | 'rto'>
> {
  readonly downtime: number;
  /** The period before the failure from which data is lost. */
  readonly loss: number;
  readonly messagesLost: number;
  readonly lostItems: string;
  readonly meetsRpo: boolean;
  readonly meetsRto: boolean;
  readonly verdicts: readonly [rpo: FigureVerdict, rto: FigureVerdict];
}

const count = (amount: number, noun: string): string =>
  `${formatNumber(amount)} ${noun}${amount === 1 ? '' : 's'}`;

function describeLostItems([, , messages, drafts, redelivered]: RecoveryResult): string {
  const mail = count(messages, 'message');
  if (drafts === null) return `${mail} and every draft since the backup`;
  const alsoLost = messages > 0 ? `${mail} and ` : '';
  return `${alsoLost}${count(drafts, 'draft')}. Exchange redelivers ${count(redelivered, 'message')}`;
}

const verdictOf = (objective: string, isMet: boolean, detail: string): FigureVerdict => ({
  tone: isMet ? 'online' : 'failed',
  text: `${isMet ? 'Meets' : 'Misses'} the ${objective}`,
  details: [detail],
});

export function incidentOf(results: RecoveryResults, settings: RecoverySettings): Incident {
  const { design = 'backup', age = 12, rpo = 4, rto = 8 } = settings;
  const result = results[design][(age - BACKUP_AGES.min) / BACKUP_AGES.step];
  if (!result) throw new RangeError(`there is no result for a backup that is ${age} hours old`);
  const [downtimeSeconds, lossSeconds, messagesLost, draftsLost] = result;
  const downtime = downtimeSeconds / 3_600;
  const loss = lossSeconds / 3_600;
  const meetsRpo = loss <= rpo;
  const meetsRto = downtime <= rto;
  const lostItems = describeLostItems(result);
  const mainLoss =
    messagesLost > 0 ? count(messagesLost, 'message') : count(draftsLost ?? 0, 'draft');
  return {
    design,
    age,
    rpo,
    rto,
    downtime,
    loss,
    messagesLost,
    lostItems,
    meetsRpo,
    meetsRto,
    verdicts: [
      verdictOf('RPO', meetsRpo, `${mainLoss} lost`),
      verdictOf('RTO', meetsRto, getById(RECOVERY_DESIGNS, design).remedy),
    ],
  };
}

/** Compares all designs for one failure, for print and the Markdown export. */
function recoveryTableOf(results: RecoveryResults, settings: RecoverySettings): FigureTable {
  const { age, rpo, rto } = incidentOf(results, settings);
  return {
    label: 'Downtime and data loss of each design',
    note: `The database disk and the log disk fail ${formatHours(age)} after the last backup. The RPO is ${formatHours(rpo)}, and the RTO is ${formatHours(rto)}.`,
    headings: ['Spare', 'Data lost', 'Downtime', 'Result'],
    rows: RECOVERY_DESIGNS.map(({ id, label, recovery }) => {
      const { loss, lostItems, downtime, verdicts } = incidentOf(results, {
        ...settings,
        design: id,
      });
      return [
        label,
        `${formatHours(loss)}: ${lostItems}`,
        formatHours(downtime),
        [...verdicts.map(({ text }) => text), recovery].join('. '),
      ];
    }),
  };
}

export const recoveryTextOf = (
  results: RecoveryResults,
  settings: RecoverySettings,
): FigureText => ({
  title: 'RPO and RTO',
  table: recoveryTableOf(results, settings),
});
