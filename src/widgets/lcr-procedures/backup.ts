import { capitalised, describeList } from '#helpers';
import type { Scenario } from '#model';

/** The built-in scenario whose server and disks the backup illustration shows. */
export const BACKUP_SCENARIO = 'lcr';

export interface PassiveCopyBackup {
  readonly server: string;
  /** The labels of each copy's log disk and database disk, such as `L: Logs`. */
  readonly active: readonly string[];
  readonly passive: readonly string[];
  readonly description: string;
}

export function passiveCopyBackupOf({ nodes, disks, copies }: Scenario): PassiveCopyBackup {
  const labelsOf = (isPassive: boolean): string[] =>
    ['logs', 'database'].flatMap((contents) =>
      disks
        .filter(
          ({ id, holds }) => holds === contents && copies[0]?.disks.includes(id) === isPassive,
        )
        .map(({ letter, holds }) => `${letter} ${capitalised(holds)}`),
    );
  const active = labelsOf(false);
  const passive = labelsOf(true);
  const description = `The backup reads the disks of the passive copy (${describeList(passive)}). The disks of the active copy (${describeList(active)}) serve users.`;
  return { server: nodes[0]?.id ?? '', active, passive, description };
}
