import { quoteEntry } from '../stated-causes/match-causes.ts';
import { detach } from './detach.ts';
import type { RawEntry } from './entry-splitter.ts';

/** An error that matches no known event or message. */
export interface UnexplainedError {
  readonly quote: string;
  readonly count: number;
}

export interface UnexplainedErrors {
  /** The distinct errors, in the order of the log. */
  readonly listed: readonly UnexplainedError[];
  /** The number of error entries that were left out of a long list. */
  readonly omittedCount: number;
}

const ERRORS_KEPT_AT_EACH_END = 25;
/** Matches an error in cluster.log, even if its timestamp was replaced with other text. */
const CLUSTER_LOG_ERROR = /^[\s\da-f.:]{0,40}ERR |^.{0,60}?\bERR +\[/;
const SQL_SERVER_ERROR = /\bError: \d+, Severity: (?:1[6-9]|2\d)/;

export const isErrorLine = (text: string): boolean =>
  (text.includes('ERR ') && CLUSTER_LOG_ERROR.test(text)) || SQL_SERVER_ERROR.test(text);

/** Collects the first and the last distinct unexplained errors of a log. */
export class UnexplainedErrorCollector {
  readonly #listed: { quote: string; count: number }[] = [];
  #omittedCount = 0;
  /** ERRORLOG gives an error's number and its message in two entries with the same time. */
  #numberEntry: RawEntry | undefined;

  add(entry: RawEntry, isExplained: boolean): void {
    const { text, time, source, id } = entry;
    const numberEntry = this.#numberEntry;
    this.#numberEntry = undefined;
    if (numberEntry && numberEntry.time?.msOfDay === time?.msOfDay && !isErrorLine(text)) {
      if (!isExplained) this.#store(`${numberEntry.text} ${quoteEntry(text)}`);
      return;
    }
    if (numberEntry) this.#store(numberEntry.text);
    if (isExplained || !(entry.isError === true || isErrorLine(text))) return;
    if (time?.format === 'errorlog') this.#numberEntry = entry;
    else this.#store([source, id && `(event ${id})`, text].filter(Boolean).join(' '));
  }

  finish(): UnexplainedErrors {
    if (this.#numberEntry) this.#store(this.#numberEntry.text);
    return { listed: this.#listed, omittedCount: this.#omittedCount };
  }

  #store(text: string): void {
    const quote = quoteEntry(text);
    const earlier = this.#listed.find((error) => error.quote === quote);
    if (earlier) earlier.count += 1;
    else if (quote !== '') this.#listed.push({ quote: detach(quote), count: 1 });
    if (this.#listed.length > 2 * ERRORS_KEPT_AT_EACH_END)
      this.#omittedCount += this.#listed.splice(ERRORS_KEPT_AT_EACH_END, 1)[0]?.count ?? 0;
  }
}
