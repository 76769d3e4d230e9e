// Finds the section that a query names directly. That section is always the first result.
import type { ProductNames } from './product-sections.ts';
import { normalizedWordsOf } from './tokenize.ts';

interface SearchableSection {
  readonly address: string;
  readonly heading: string;
  readonly productNames?: ProductNames | undefined;
}

/** Matches "event 1135", "Event ID: 1135", "error #19407" or "error message 983" in a query. */
const LABELLED_ID =
  /\b(?:event|error|msg|message|id)(?:\W*(?:id|number|code|no|event|error|message)\b)*\W*([\w-]+)/gi;

const separateLabels = (query: string): string => query.replace(/\beventid/gi, 'event id ');

/** Matches the fields that follow a SQL Server error number, such as "Severity: 14, State: 38". */
const SQL_ERROR_FIELDS = /\b(?:severity|level|state|line):? ?\d+/gi;

const NUMBER = /^(?:\d+|0x[\da-f]+)$/i;
/** A shorter number is usually a quantity, unless it follows a label such as "error". */
const MIN_UNLABELLED_DIGITS = 4;

interface NumberLookup<Section> {
  /** The event IDs and error numbers in the query that no section mentions. */
  readonly unknownNumbers: readonly string[];
  /** The query without those numbers and their labels. */
  readonly remainingQuery: string;
  /** A section that mentions one of the other numbers. */
  readonly mention: Section | undefined;
}

/** Looks up the numbers that a query labels as event IDs or error numbers. */
export function lookUpNumbers<Section extends SearchableSection & { readonly text: string }>(
  sections: readonly Section[],
  query: string,
): NumberLookup<Section> {
  const unknown = new Set<string>();
  let mention: Section | undefined;
  const remainingQuery = separateLabels(query).replace(LABELLED_ID, (whole, id: string) => {
    if (!NUMBER.test(id)) return whole;
    const section = findMention(sections, id);
    mention ??= section;
    if (!section) unknown.add(id);
    return section ? whole : ' ';
  });
  return {
    unknownNumbers: [...unknown],
    remainingQuery: unknown.size > 0 ? remainingQuery.replace(SQL_ERROR_FIELDS, ' ') : query,
    mention,
  };
}

function findMention<Section extends SearchableSection & { readonly text: string }>(
  sections: readonly Section[],
  id: string,
): Section | undefined {
  // The digits must be a whole number, so that 9999 does not match 99.9999%.
  const numberPattern = String.raw`(?<!\w|\d[.,])${id}(?!\w|[.,]\d)`;
  const find = (source: string): Section | undefined => {
    const pattern = new RegExp(source, 'i');
    return sections.find(({ heading, text }) => pattern.test(heading) || pattern.test(text));
  };
  return (
    sections.find(({ address }) => address.endsWith(`#event-${id}`)) ??
    find(String.raw`\b(?:event|error|msg|id|code|status)s?\W+${numberPattern}`) ??
    (id.length >= MIN_UNLABELLED_DIGITS ? find(numberPattern) : undefined)
  );
}

/** Finds the section that a query names exactly: an event ID, title acronym, term or product. */
export function findExactMatchSection<Section extends SearchableSection>(
  sections: readonly Section[],
  query: string,
): Section | undefined {
  const labelled = [...separateLabels(query).matchAll(LABELLED_ID)];
  // A hyphen can be part of an ID, as in "mount-failed", or follow one, as in "1135-1177".
  const ids = [query.trim(), ...labelled.flatMap(([, id = '']) => [id, id.replace(/-.*/, '')])];
  const entries = ids.flatMap((id) =>
    sections.filter(({ address }) => address.endsWith(`#event-${id.toLowerCase()}`)),
  );
  if (entries.length > 0) return entries[0];
  const term = normalizePhrase(query);
  const article = sections.find(
    ({ address, heading }) =>
      /^articles\/[^#]+$/.test(address) &&
      [...heading.matchAll(/\((\p{Lu}{2,}s?)\)/gu)].some(
        ([, name = '']) => normalizePhrase(name) === term,
      ),
  );
  return (
    article ??
    sections.find(
      ({ address, heading }) =>
        address.startsWith('glossary/#') && normalizePhrase(heading) === term,
    ) ??
    sections.find(({ productNames }) => productNames?.some((name) => name.join(' ') === term))
  );
}

const normalizePhrase = (text: string): string => normalizedWordsOf(text).join(' ');
