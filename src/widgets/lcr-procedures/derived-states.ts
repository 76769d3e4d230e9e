// The model cannot enable LCR or change drive letters, and it activates a copy in one action. These
// functions turn the nearest state of a run into the state that an administrator would see.
import { describeCount } from '#helpers';
import type { CopySideView, DiskView, StorageGroupCopyView } from '#presentation';
import type { WalkthroughState } from '../stages.ts';

type Change = (state: WalkthroughState) => WalkthroughState;
/** The original active copy's disks, and the original passive copy's disks. */
type Sides = readonly [CopySideView, CopySideView];

export function copyOf({ frame }: WalkthroughState): StorageGroupCopyView {
  if (!frame.copy) throw new Error('the LCR stages need a scenario with a passive copy');
  return frame.copy;
}

function withCopy(
  state: WalkthroughState,
  changes: Partial<StorageGroupCopyView>,
  shipping: Partial<StorageGroupCopyView['logShipping']>,
): WalkthroughState {
  const copy = copyOf(state);
  const logShipping = { ...copy.logShipping, ...shipping };
  return { ...state, frame: { ...state.frame, copy: { ...copy, ...changes, logShipping } } };
}

const withSides = (state: WalkthroughState, change: (sides: Sides) => Sides): WalkthroughState =>
  withCopy(state, {}, { sides: change(copyOf(state).logShipping.sides) });

/** Changes both disks of a side. `other` is the matching disk of the other side. */
function withDisks(
  side: CopySideView,
  other: CopySideView,
  change: (disk: DiskView, other: DiskView) => Partial<DiskView>,
): CopySideView {
  const { logDisk, database } = side;
  return {
    ...side,
    logDisk: { ...logDisk, ...change(logDisk, other.logDisk) },
    database: {
      ...database,
      disk: { ...database.disk, ...change(database.disk, other.database.disk) },
    },
  };
}

const emptied = (side: CopySideView): CopySideView => ({
  ...side,
  role: 'spare',
  replicationService: null,
  logDisk: { ...side.logDisk, tone: 'offline' },
  database: { ...side.database, statusText: 'empty', tone: 'offline', seedProgress: null },
});

/** Turns the first instant of seeding into a server on which LCR has not been enabled. */
export const beforeEnabling: Change = (state) => {
  const [active, passive] = copyOf(state).logShipping.sides;
  return withCopy(
    state,
    { status: 'Disabled' },
    { link: 'absent', sides: [active, emptied(passive)] },
  );
};

/** Turns the last instant of seeding into a copy that has yet to receive its first log. */
export const beforeShipping: Change = (state) => {
  const { copyQueueLength, logShipping } = copyOf(state);
  const [active, passive] = logShipping.sides;
  const statusText = `${describeCount(copyQueueLength, 'log')} behind`;
  const database = { ...passive.database, statusText, tone: 'pending' } as const;
  return withCopy(
    state,
    {},
    { link: 'absent', transit: null, sides: [active, { ...passive, logs: [], database }] },
  );
};

/** Shows Restore-StorageGroupCopy copying the current log, which log shipping never does. */
export function copyingLastLog(state: WalkthroughState, progress: number): WalkthroughState {
  const file = copyOf(state).logShipping.sides[0].logs.at(-1);
  return withCopy(
    state,
    {},
    { transit: file ? { log: file.log, file, stage: 'copy', progress } : null },
  );
}

/** The procedure keeps the old logs, which are still readable after the database disk has failed. */
export const withOldLogsIntact: Change = (state) =>
  withSides(state, ([old, active]) => [
    { ...old, logs: old.logs.map((log) => ({ ...log, state: 'safe' })) },
    active,
  ]);

/** Restore-StorageGroupCopy has ended replication, and nothing recovers until an administrator continues. */
export const afterRestore: Change = (state) =>
  withCopy(
    { ...state, frame: { ...state.frame, displayedService: 'down' } },
    { atRisk: null },
    { link: 'ended' },
  );

/**
 * Turns the instant at which the mount starts into a database that waits for Mount-Database. Its log
 * disk still has the same files as in the `restored` state.
 */
export const beforeMounting = (
  state: WalkthroughState,
  restored: WalkthroughState,
): WalkthroughState =>
  withSides({ ...state, frame: { ...state.frame, displayedService: 'down' } }, ([old, active]) => [
    old,
    {
      ...active,
      logs: copyOf(restored).logShipping.sides[1].logs.map((log) => ({ ...log, state: 'at-risk' })),
      database: { ...active.database, statusText: 'dismounted', tone: 'offline' },
    },
  ]);

/** The activated copy's disks take the old disks' letters. The disks of a new copy take the freed letters. */
export const withLettersSwapped: Change = (state) =>
  withSides(state, ([first, second]) => [
    withDisks(first, second, ({ tone }, { letter }) =>
      first.role === 'former'
        ? { letter: '', label: 'No letter', tone: tone === 'failed' ? tone : 'offline' }
        : { letter, label: `${letter} new` },
    ),
    withDisks(second, first, (disk, { letter }) => ({
      letter,
      label: `${letter} was ${disk.letter.replace(':', '')}`,
    })),
  ]);
