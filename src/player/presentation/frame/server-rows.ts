// How many servers of the sites layout stand side by side. Some subjects need them all in one row.
import { MAX_COLUMNS } from './diagram-layout.ts';
import type { Frame } from './types.ts';

/** In a narrow diagram, a longer name takes the space of the state as well. */
export const MAX_SHORT_NAME_LENGTH = 7;

export const isLongName = (name: string): boolean => name.length > MAX_SHORT_NAME_LENGTH;

/** True if the servers hold replicas or DAG copies, instead of sharing disks. */
export const hasCopies = ({ replicas, databases }: Frame): boolean =>
  (replicas ?? databases) !== null;

/** True if all the servers stand side by side, even on a phone. Only such a diagram can be pinned there. */
export const fitsOneRow = ({ nodes }: Frame): boolean => nodes.length <= MAX_COLUMNS;
