import { MAX_QUOTED_ROWS } from './command-output/unread-text.ts';
import type { ParsedLog } from './reading/log-reader.ts';
import type { StatedFinding } from './stated-causes/order-causes.ts';
import { isFault } from './stated-causes/stated-cause.ts';

/** The command output that the analyser could not interpret. A shortened list ends with `…`. */
export interface UnreadOutput {
  readonly lines: readonly string[];
  readonly columns: readonly string[];
  /** True if the logs show no fault, so that the unread output is the main result. */
  readonly isFirst: boolean;
}

function shortened(quotes: readonly string[]): string[] {
  const distinct = [...new Set(quotes)];
  return distinct.length > MAX_QUOTED_ROWS
    ? [...distinct.slice(0, MAX_QUOTED_ROWS), '…']
    : distinct;
}

/** Beside a fault, leaves out the lines of log entries. Otherwise, lists all unread text. */
export function findUnreadOutput(
  logs: readonly ParsedLog[],
  findings: readonly StatedFinding[],
  hasEvents: boolean,
): UnreadOutput | undefined {
  const rows = logs.flatMap(({ unread }) => unread.rows);
  const isFirst = !hasEvents && !findings.some(({ cause }) => isFault(cause));
  const isAllListed = isFirst && rows.length + findings.length > 0;
  const others = logs.flatMap(({ unread }) => {
    if (isAllListed) return unread.lines;
    return unread.hasOutput ? unread.linesOutsideLogs : [];
  });
  const lines = shortened([...rows, ...others]);
  const columns = shortened(logs.flatMap(({ unread }) => unread.columns));
  return lines.length + columns.length > 0 ? { lines, columns, isFirst } : undefined;
}
