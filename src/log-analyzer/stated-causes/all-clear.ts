import type { ParsedLog } from '../reading/log-reader.ts';
import type { StatedFinding } from './order-causes.ts';
import { LEVELS } from './stated-cause.ts';

interface CheckedFindings {
  readonly statedCauses: readonly StatedFinding[];
  /** Tells the reader which text was not understood. */
  readonly unreadNote: string | undefined;
}

const describeUnreadRow = (row: string): string =>
  `The log analyser could not interpret this row, which may show a problem: “${row}”. If a value or heading is missing or cut short, run the command again with “| Format-List” and paste all of its output.`;

const describeUnreadText = (text: string): string =>
  `The log analyser could not interpret this text, which may report a problem: “${text}” Check it before you rely on the rest of the output.`;

/** Removes reports of normal operation unless the rest of the logs was understood too. */
export function withoutFalseAllClear(
  findings: readonly StatedFinding[],
  logs: readonly ParsedLog[],
): CheckedFindings {
  const [row] = logs.flatMap(({ unread }) => unread.row ?? []);
  const [other] = logs.flatMap(
    ({ unread, unexplainedErrors }) => unexplainedErrors.listed[0]?.quote ?? unread.other ?? [],
  );
  const hasProductMessage = logs.some(({ productMessages }) => productMessages.length > 0);
  const isInDoubt = row !== undefined || other !== undefined || hasProductMessage;
  const statedCauses = findings.filter(({ cause }) => cause.level !== 'healthy' || !isInDoubt);
  if (row !== undefined) return { statedCauses, unreadNote: describeUnreadRow(row) };
  const isReassuring =
    findings.every(({ cause }) => LEVELS.indexOf(cause.level) > LEVELS.indexOf('warning')) &&
    findings.some(({ cause, isCommandOutput }) => cause.level === 'healthy' || isCommandOutput);
  const needsNote = isReassuring && other !== undefined && !hasProductMessage;
  return { statedCauses, unreadNote: needsNote ? describeUnreadText(other) : undefined };
}
