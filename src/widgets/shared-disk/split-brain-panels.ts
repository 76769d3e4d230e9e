import { capitalised, describeList, type Scenario } from '#model';

/** The four Exchange 2007 designs, each with its built-in scenario. */
export const EXCHANGE_DESIGNS = [
  { id: 'lcr', scenario: 'lcr', name: 'LCR', summary: 'one server, two copies' },
  { id: 'scc', scenario: 'scc-two-nodes', name: 'SCC', summary: 'two servers, one copy' },
  { id: 'ccr', scenario: 'ccr', name: 'CCR', summary: 'two servers, two copies' },
  { id: 'scr', scenario: 'scr', name: 'SCR', summary: 'a delayed standby copy' },
] as const;

export const SPLIT_BRAIN_PANELS = [
  {
    state: { failure: 'network', writers: ['NODE1', 'NODE2'] },
    title: 'Without arbitration and disk reservations',
    description:
      'The heartbeat link is cut. NODE1 and NODE2 both mount the database and write to it, which corrupts it.',
  },
  {
    state: { failure: 'network', writers: ['NODE1'], quorumHolder: 'NODE1' },
    title: 'With them',
    description:
      'The heartbeat link is cut. NODE1 holds the quorum disk and is the only node that writes to the database. NODE2 is refused the quorum disk and cannot take over.',
  },
] as const;

/** Follows the author's caption, because the model never lets two nodes write to one disk. */
export const SPLIT_BRAIN_NOTE = 'This is an illustration, not a simulated state.';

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
  const [active, passive] = [labelsOf(false), labelsOf(true)];
  const description = `The backup reads the disks of the passive copy (${describeList(passive)}). The disks of the active copy (${describeList(active)}) serve users.`;
  return { server: nodes[0]?.id ?? '', active, passive, description };
}
