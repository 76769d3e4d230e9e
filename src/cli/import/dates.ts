import { dirname } from 'node:path';
import { parseDay } from '#authoring';
import { scalarToString } from './plain-text.ts';
import { folderAndAncestors } from './text/images.ts';
import type { PostFrontMatter, Post, ImportWarning } from './types.ts';

/** A date like 03/04/2009 read day first and month first. An invalid reading is undefined. */
interface DateCandidates {
  readonly dayFirst: string | undefined;
  readonly monthFirst: string | undefined;
}

type DateOrder = keyof DateCandidates;

const LANGUAGES = 'en-US en-GB de de-AT fr es it pt nl sv da nb fi pl cs hu ro tr ru uk'.split(' ');

/** Maps long and short month names, in standalone and inflected forms, to month numbers. */
function namesOfMonths(): ReadonlyMap<string, number> {
  const names = new Map<string, number>();
  for (const language of LANGUAGES) {
    for (const month of ['long', 'short'] as const) {
      for (const dayOption of [{}, { day: 'numeric' }] as const) {
        const format = new Intl.DateTimeFormat(language, { month, ...dayOption, timeZone: 'UTC' });
        for (let number = 1; number <= 12; number += 1) {
          const parts = format.formatToParts(Date.UTC(2009, number - 1, 14));
          const name = parts.find(({ type }) => type === 'month')?.value ?? '';
          names.set(name.toLowerCase().replace(/\.$/, ''), number);
        }
      }
    }
  }
  return names;
}

const MONTHS = namesOfMonths();

const TIME = /(\d?\d)(:\d\d(?::\d\d)?)(?:[.,]\d+)?(?:\s*([ap])\.?m\b)?/i;
const ZONE = /(?:\s*(?:GMT|UTC))?\s*[+-]\d\d:?\d\d/;
const TIME_AND_ZONE = new RegExp(`${TIME.source}(?:${ZONE.source})?`, 'gi');

/** Returns the time in 24-hour form (21:30 for 9:30 pm), or an empty string if there is none. */
function timeIn(text: string): string {
  const [, hour = '', minutesAndSeconds = '', meridiem] = TIME.exec(text) ?? [];
  if (hour === '') return '';
  const hour24 = (Number(hour) % 12) + (meridiem?.toLowerCase() === 'p' ? 12 : 0);
  return String(meridiem === undefined ? hour : hour24).padStart(2, '0') + minutesAndSeconds;
}

/** Parses a date with a month name, such as "14 July 2009" or "Tue, 14 Jul 2009 10:22:00 GMT". */
function dayWithMonthName(text: string): string | undefined {
  const date = text.replaceAll(TIME_AND_ZONE, '').normalize('NFC').toLowerCase();
  const words = date.match(/\p{L}+/gu) ?? [];
  const months = new Set(words.flatMap((word) => MONTHS.get(word) ?? []));
  const numbers = date.match(/\d+/g) ?? [];
  // Any additional month or number makes the date ambiguous.
  if (months.size !== 1 || numbers.length !== 2) return undefined;
  const [day, year] = numbers.toSorted((a, b) => a.length - b.length);
  return parseDay([year, ...months, day].join('-'));
}

const YEAR_LAST = /(?<!\d)(\d\d?)\s?([-/.])\s?(\d\d?)\s?\2\s?(\d{4})(?!\d)/;
const YEAR_FIRST = [
  /(?<!\d)(\d{4})[-/.](\d\d?)[-/.](\d\d?)(?!\d)/,
  /^(\d{4})(\d\d)(\d\d)(?!\d)/,
  /(\d{4})[年년]\s?(\d\d?)[月월]\s?(\d\d?)/,
];

function dayWithYearFirst(text: string): string | undefined {
  const found = YEAR_FIRST.map((pattern) => pattern.exec(text)).find((each) => each !== null);
  return found && parseDay(found.slice(1).join('-'));
}

function readDate(text: string): DateCandidates {
  const [, firstNumber, separator, secondNumber, year] = YEAR_LAST.exec(text) ?? [];
  if (year === undefined) {
    const day = dayWithYearFirst(text) ?? dayWithMonthName(text);
    return { dayFirst: day, monthFirst: day };
  }
  const dayFirst = parseDay(`${year}-${secondNumber}-${firstNumber}`);
  // Dates written with dots put the day first.
  const isUnambiguous = separator === '.' && dayFirst !== undefined;
  return {
    dayFirst,
    monthFirst: isUnambiguous ? undefined : parseDay(`${year}-${firstNumber}-${secondNumber}`),
  };
}

const INVALID_DATE_MESSAGE =
  'The date could not be read; use the format YYYY-MM-DD, such as 2009-07-14';
const AMBIGUOUS_DATE_MESSAGE =
  'The date is ambiguous; check that the day and month are in the correct order';

/** Matches front matter keys that hold a date (lower case, no punctuation). */
const DATE_KEY =
  /^(?:(?:ms|pub|publish|unpublish|expir(?:es?|y|ation))?date|(?:pub|mod)datetime|updateddate|created|published|updated|modified|lastmod|lastmodifiedat|lastupdate|expir(?:es?|y|ation)(?:at)?)$/;
/** Matches the non-date values, such as "never" or Eleventy's "git Created", that a date key can have. */
const NON_DATE_VALUE =
  /^(?:|~|null|none|never|yes|no|on|off|true|false|[yn]|(?:git )?(?:created|last modified))$/i;
/** Matches the placeholder dates that generators write when there is no date. */
const PLACEHOLDER_DATE = /^000[01]-|-0001\b/;

/** Applies `change` to every date, including nested ones such as `date: { created: … }`. */
function changeDates(
  frontMatter: PostFrontMatter,
  change: (key: string, text: string) => string,
): PostFrontMatter {
  const changeValue = (key: string, value: unknown): unknown => {
    if (Array.isArray(value)) return value.map((each) => changeValue(key, each));
    if (typeof value === 'object' && value !== null)
      return changeDates(value as PostFrontMatter, change);
    const text = scalarToString(value).trim();
    return NON_DATE_VALUE.test(text) ? value : change(key, text);
  };
  const isDate = (key: string): boolean =>
    DATE_KEY.test(key.toLowerCase().replaceAll(/[-_. ]/g, ''));
  return Object.fromEntries(
    Object.entries(frontMatter).map(([key, value]) => [
      key,
      isDate(key) ? changeValue(key, value) : value,
    ]),
  );
}

/** Returns the export file that contains a post, then its ancestor folders, nearest first. */
const enclosingPathsOf = ({ file, sourceSite }: Post): string[] => [
  ...(sourceSite.folder === file ? [file] : []),
  ...folderAndAncestors(dirname(file)),
];

type DateOrdersByPath = ReadonlyMap<string, ReadonlySet<DateOrder>>;

/** Detects whether each folder or export uses day-first dates (13/12/2009) or month-first dates. */
function detectDateOrders(posts: readonly Post[]): DateOrdersByPath {
  const orders = new Map<string, Set<DateOrder>>();
  for (const post of posts) {
    changeDates(post.frontMatter, (_key, text) => {
      const { dayFirst, monthFirst } = readDate(text);
      if ((dayFirst === undefined) === (monthFirst === undefined)) return text;
      const order = dayFirst === undefined ? 'monthFirst' : 'dayFirst';
      for (const path of enclosingPathsOf(post)) {
        orders.getOrInsert(path, new Set()).add(order);
      }
      return text;
    });
  }
  return orders;
}

/** Returns the date order of neighbouring posts, or undefined if it is unknown or inconsistent. */
function neighbouringDateOrder(post: Post, orders: DateOrdersByPath): DateOrder | undefined {
  const path = enclosingPathsOf(post).find((each) => orders.has(each));
  const [order, ...others] = path === undefined ? [] : (orders.get(path) ?? []);
  return others.length === 0 ? order : undefined;
}

const longDateFormat = new Intl.DateTimeFormat('en-GB', { dateStyle: 'long', timeZone: 'UTC' });

/**
 * Normalises post dates to YYYY-MM-DD. An ambiguous date uses the same day and month order as the
 * other dates in its folder or export file. If they are inconclusive, it is read day first and the
 * post becomes a draft.
 */
export function normalisePostDates(posts: readonly Post[]): Post[] {
  const orders = detectDateOrders(posts);
  return posts.map((post) => {
    const neighbouringOrder = neighbouringDateOrder(post, orders);
    // A map removes duplicates, because a key can appear in two spellings.
    const warnings = new Map<string, ImportWarning>();
    const isInExport = post.sourceSite.folder === post.file;
    const title = isInExport ? ` (${scalarToString(post.frontMatter['title'])})` : '';
    const warn = (message: string, detail: string): void => {
      warnings.set(detail.toLowerCase(), { message, detail: detail + title, makesDraft: true });
    };
    const frontMatter = changeDates(post.frontMatter, (key, text) => {
      if (PLACEHOLDER_DATE.test(text)) return '';
      const { dayFirst, monthFirst } = readDate(text);
      // Microsoft Learn always puts the month first.
      const order = key === 'ms.date' ? 'monthFirst' : neighbouringOrder;
      const parsedDate = (order === 'monthFirst' ? monthFirst : dayFirst) ?? dayFirst ?? monthFirst;
      if (parsedDate === undefined) {
        warn(INVALID_DATE_MESSAGE, `${key}: ${text}`);
        return text;
      }
      if (order === undefined && monthFirst !== undefined && monthFirst !== parsedDate) {
        warn(
          AMBIGUOUS_DATE_MESSAGE,
          `${key}: ${text}, read as ${longDateFormat.format(new Date(parsedDate))}`,
        );
      }
      return `${parsedDate} ${timeIn(text)}`.trim();
    });
    return { ...post, frontMatter, warnings: [...post.warnings, ...warnings.values()] };
  });
}
