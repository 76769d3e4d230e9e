import { extractEvidenceFromMessage } from '../evidence/messages.ts';
import { detach } from '../reading/detach.ts';
import { parseTableHeader } from '../reading/event-tables.ts';
import { parseFieldLine } from '../reading/field-names.ts';
import { findTimestamp } from '../reading/timestamps.ts';
import { STATED_CAUSES } from '../stated-causes/all-causes.ts';
import { matchCauses, quoteEntry } from '../stated-causes/match-causes.ts';
import { isFault } from '../stated-causes/stated-cause.ts';

/** The first few parts of a text that were not interpreted as the output of a command. */
export interface UnreadText {
  /** The rows of a status table that were not understood. */
  readonly rows: string[];
  /** The headings of the columns and list properties that were ignored. */
  readonly columns: string[];
  /** All other lines, including the entries of any log. */
  readonly lines: string[];
  /** Those of `lines` that are neither part of a log entry nor a known message. */
  readonly linesOutsideLogs: string[];
  /** True if the text has a command or a status table. */
  hasOutput: boolean;
}

export const MAX_QUOTED_ROWS = 8;
/** Matches a line in which cluster.exe or Test-NetConnection only repeats what it was asked. */
const ECHO =
  /^\s*(?:Listing [\w ]+ for .*:\s*$|(?:ComputerName|Remote(?:Address|Port)|InterfaceAlias|SourceAddress) +:)/;
/** Matches the first line of an error or warning from a cmdlet or from cluster.exe. */
const ERROR_START = /^\s*(?:[a-z]+-[a-z]+ ?: |WARNING: |System error \d)/i;

/** Keeps one quote more than is shown, so that the page can tell that the list is incomplete. */
function addQuote(quotes: string[], text: string): void {
  if (quotes.length > MAX_QUOTED_ROWS) return;
  const quote = quoteEntry(text);
  if (!quotes.includes(quote)) quotes.push(detach(quote));
}

const startsLog = (line: string): boolean =>
  Boolean(findTimestamp(line) ?? parseFieldLine(line) ?? parseTableHeader(line));

export class UnreadTextCollector {
  readonly text: UnreadText = {
    rows: [],
    columns: [],
    lines: [],
    linesOutsideLogs: [],
    hasOutput: false,
  };
  /** True from a log entry until the next command or status. */
  #isInLog = false;
  /** True from the first line of a known error until a blank line, another error or a command. */
  #isInKnownError = false;
  /** The last command, until its first line of output. */
  #command: string | undefined;

  startOutput(command?: string): void {
    this.text.hasOutput = true;
    this.#isInLog = false;
    this.#isInKnownError = false;
    this.#command = command;
  }

  addRow(row: string): void {
    addQuote(this.text.rows, row);
  }

  addColumn(heading: string): void {
    addQuote(this.text.columns, heading);
  }

  addLine(line: string, followsBlankLine = false): void {
    const { lines, linesOutsideLogs } = this.text;
    // A single value, such as False, means nothing without its command.
    const quote = this.#command && /^\S+$/.test(line.trim()) ? `${this.#command} → ${line}` : line;
    this.#command = undefined;
    if (linesOutsideLogs.length > MAX_QUOTED_ROWS || ECHO.test(line)) return;
    this.#isInLog ||= startsLog(line);
    if (this.#isInLog && lines.length > MAX_QUOTED_ROWS) return;
    const causes = matchCauses(line, []);
    if (ERROR_START.test(line)) this.#isInKnownError = causes.length > 0;
    else if (followsBlankLine) this.#isInKnownError = false;
    // A result that is known by its wording, such as `State: Clean Shutdown`, counts as read.
    if (causes.some(({ slug }) => !isFault(STATED_CAUSES[slug]))) return;
    addQuote(lines, quote);
    if (this.#isInLog || this.#isInKnownError || causes.length > 0) return;
    if (extractEvidenceFromMessage(line, () => true).length === 0)
      addQuote(linesOutsideLogs, quote);
  }
}
