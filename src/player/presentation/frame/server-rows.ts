// How many servers of the sites layout stand side by side. Some subjects need them all in one row.
import { MAX_COLUMNS } from './diagram-layout.ts';
import type { Frame } from './types.ts';

/** In a narrow diagram, a longer name takes the space of the state as well. */
export const MAX_SHORT_NAME_LENGTH = 7;

export const isLongName = (name: string): boolean => name.length > MAX_SHORT_NAME_LENGTH;

/** True if the servers hold replicas or DAG copies, instead of sharing disks. */
export const hasCopies = ({ replicas, databases }: Frame): boolean =>
  (replicas ?? databases) !== null;

/** True if the servers' contents are narrow. Four nodes show only a summary of their group. */
export const isDense = (frame: Frame): boolean =>
  hasCopies(frame) || frame.nodes.length === MAX_COLUMNS;

/** Returns the number of servers that fit side by side. */
export function maxColumnsFor(
  names: readonly string[],
  siteCount: number,
  areDense: boolean,
): Record<'narrow' | 'medium' | 'wide', number> {
  const hasLongNames = names.some(isLongName);
  if (areDense) return { narrow: hasLongNames ? 3 : 4, medium: 4, wide: MAX_COLUMNS };
  return { narrow: hasLongNames || siteCount > 1 ? 2 : 3, medium: 3, wide: MAX_COLUMNS };
}

/** True if all the servers stand side by side, even on a phone. */
export function fitsOneRow(frame: Frame): boolean {
  const names = frame.nodes.map(({ name }) => name);
  return names.length <= maxColumnsFor(names, frame.sites.length, isDense(frame)).narrow;
}
