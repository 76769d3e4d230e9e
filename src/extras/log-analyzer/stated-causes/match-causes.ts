import type { LogEvidenceKey } from '../evidence-keys.ts';
import { STATED_CAUSES } from './all-causes.ts';
import type { StatedCause } from './stated-cause.ts';

/** A cause that an entry states, with the words that state it. */
export interface CauseMatch {
  readonly slug: string;
  readonly quote: string;
  readonly queueLength?: number;
  /** Unless it is empty, replaces the cause's title with the states that the rows report. */
  readonly title?: string;
  /** True if the quote consists of rows of a table or list. */
  readonly isCommandOutput?: boolean;
}

const MAX_QUOTE_LENGTH = 280;
const CONTEXT_BEFORE_MATCH = 120;
/** Matches `Error: 823, Severity: 24` in several languages, and `Msg 823, Level 24`. */
const SQL_ERROR =
  /(?:error|fehler|erreur|errore|erro|エラー|错误|ошибка|msg) ?:? ?(\d{3,5}), ?\p{L}+ ?:? ?\d\d\b/gu;
/** Matches the routine lines of cluster.log, which are most of the file. */
const ROUTINE_LINE = /^[\s\da-f.:]{0,40}(?:INFO|DBG) (?!.*(?:unreachable|[Mm]issed|[Ff]ail|error))/;
/** Matches the line number, process ID and thread ID before a cluster.log or ERRORLOG message. */
const LINE_PREFIX = /^(?:\d+ )?[\da-f]{8}\.[\da-f]{8}:: ?|^[|\s]*spid\d+\w?[|\s]+/;

/** Matches an ellipsis in the source of a pattern, including the escape that a bundler may emit. */
const ELLIPSIS = /…|\\u2026/g;

/** Returns the patterns for copy statuses in messages. */
function copyStatusPatterns(statuses: readonly string[]): string[] {
  const status = `(?:${statuses.join('|').toLowerCase()})\\b`;
  // Other products also report Failed or Suspended, but not a name such as FailedAndSuspended.
  const distinctive = statuses.filter((name) => /And|Source|Page/.test(name));
  return [
    `copystatus ?: ?${status}`,
    `database copy…status (?:of |is )?['‘"]${status}`,
    ...distinctive.map((name) => `\\b${name.toLowerCase()}\\b(?<!indexstate ?: ?\\w+)`),
  ];
}

/** Exchange prints error -528 as 0xfffffdf0 or, as a backup or replication result, 0xc8000210. */
const hexadecimalFormsOf = (error: number): string[] =>
  [error >>> 0, 0xc8_00_00_00 - error].map((code) => code.toString(16));

function eseErrorPatterns(errors: Readonly<Record<string, number>>): string[] {
  return [
    `(?:jet_?err(?:or)?|mapiexception)(?:${Object.keys(errors).join('|').toLowerCase()})`,
    `(?:ec ?= ?|error:? \\(?|err = )(?:${Object.values(errors).join('|')})\\b`,
    `^(?:${Object.values(errors).join('|')})$`,
    `\\b(?:0x)?(?:${Object.values(errors).flatMap(hexadecimalFormsOf).join('|')})\\b(?<!bugcheck…)`,
  ];
}

/** Returns the pattern for a check that did not pass, quoted without the headings of its table. */
const healthCheckPattern = (checks: readonly string[]): string =>
  `(?:${checks.join('|').toLowerCase()}) \\*?(?:failed|warning)\\b(?! (?:to|with|over)\\b)`;

function patternOf({
  message,
  copyStatuses,
  eseErrors,
  healthChecks,
}: StatedCause): RegExp | undefined {
  const source = [
    ...(message ? [message.source] : []),
    ...(eseErrors ? eseErrorPatterns(eseErrors) : []),
    ...(healthChecks ? [healthCheckPattern(healthChecks)] : []),
    ...(copyStatuses ? copyStatusPatterns(copyStatuses) : []),
  ].join('|');
  return source === '' ? undefined : new RegExp(source.replaceAll(ELLIPSIS, '.{0,200}?'));
}

const CAUSES = Object.entries(STATED_CAUSES).map(([slug, cause]) => ({
  slug,
  pattern: patternOf(cause),
  unless: cause.unless,
  errors: cause.errors ?? [],
  // A shorter number, such as 64, is too common in a typed phrase.
  longCodes: cause.codes?.filter((code) => /\d{4}/.test(code)) ?? [],
  evidenceKeys: cause.evidenceKeys ?? [],
}));
/** All patterns combined. One search quickly rules out the many entries that match none of them. */
const ANY_MESSAGE = new RegExp(CAUSES.flatMap(({ pattern }) => pattern?.source ?? []).join('|'));

const toSingleLine = (text: string): string =>
  text
    .replaceAll(/\s{2,}|[\t\n]/g, ' ')
    .trim()
    .replace(LINE_PREFIX, '');

function quoteAround(flat: string, index: number): string {
  const start =
    index > CONTEXT_BEFORE_MATCH ? flat.indexOf(' ', index - CONTEXT_BEFORE_MATCH) + 1 : 0;
  const end = start + MAX_QUOTE_LENGTH;
  return `${start > 0 ? '… ' : ''}${flat.slice(start, end)}${end < flat.length ? '…' : ''}`;
}

/** Returns the start of an entry's message on one line. */
export const quoteEntry = (text: string): string => quoteAround(toSingleLine(text), 0);

/**
 * Returns the causes that an entry states by its wording, its error number or its evidence.
 * @param sqlError A SQL Server error number that the entry gives outside its text.
 */
export function matchCauses(
  text: string,
  evidence: readonly LogEvidenceKey[],
  sqlError?: number,
): CauseMatch[] {
  if (evidence.length === 0 && ROUTINE_LINE.test(text)) return [];
  const flat = toSingleLine(text);
  const lower = flat.toLowerCase();
  const errorNumbers = [...lower.matchAll(SQL_ERROR)].map(([, number]) => Number(number));
  if (sqlError !== undefined) errorNumbers.push(sqlError);
  const hasMessage = ANY_MESSAGE.test(lower);
  if (!hasMessage && errorNumbers.length + evidence.length === 0) return [];
  return CAUSES.filter(
    ({ pattern, errors, evidenceKeys }) =>
      (hasMessage && pattern?.test(lower) === true) ||
      errorNumbers.some((number) => errors.includes(number)) ||
      evidence.some((evidenceKey) => evidenceKeys.includes(evidenceKey)),
  )
    .filter(({ unless }) => !unless?.test(lower))
    .map(({ slug, pattern }) => ({
      slug,
      quote: quoteAround(flat, pattern?.exec(lower)?.index ?? 0) || String(sqlError ?? ''),
    }));
}

/** Returns the causes that an event ID or error number states without its message. */
export const causesWithNumber = (id: LogEvidenceKey): CauseMatch[] =>
  CAUSES.filter(
    ({ errors, evidenceKeys, longCodes }) =>
      errors.includes(Number(id)) || evidenceKeys.includes(id) || longCodes.includes(`error ${id}`),
  ).map(({ slug }) => ({ slug, quote: id }));
