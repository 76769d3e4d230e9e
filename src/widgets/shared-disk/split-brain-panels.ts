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
