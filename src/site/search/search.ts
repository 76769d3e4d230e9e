import { findExactMatchSection, lookUpNumbers } from './exact-matches.ts';
import { excerptOf, type ExcerptSegment } from './excerpt.ts';
import type { PreparedSearchIndex, PreparedSection } from './prepare.ts';
import { limitResultsPerProduct } from './product-sections.ts';
import { inflectionsOf, isStopWord, parseQuery, type Query, type Term } from './query.ts';
import { rankSections, type Match } from './ranking.ts';
import { correctSpelling, isJoinedPair, joinSplitWords, spellingOnSite } from './spelling.ts';
import { normalizedWordsOf, tokenize } from './tokenize.ts';

export interface SearchResult {
  /** The URL relative to the site root, including the section's fragment. */
  readonly address: string;
  readonly heading: string;
  /** The title of the section's page, or empty if the result is the page itself. */
  readonly page: string;
  /** The question, listed by an author for this section, that the query matched. */
  readonly question?: string;
  readonly excerpt: readonly ExcerptSegment[];
  /** True if the section has a warning, as a destructive procedure does. */
  readonly hasWarning?: true;
}

export interface SearchResponse {
  /** The total number of matches. `results` has only the best ones. */
  readonly count: number;
  readonly results: readonly SearchResult[];
  /** The corrected query, if spelling correction was applied. */
  readonly correctedQuery?: string;
  /** True if the first result does not contain all the query words. */
  readonly isPartial?: true;
  /** The event IDs and error numbers that were not found. The results are for the other words. */
  readonly unknownNumbers?: readonly string[];
}

/** Words that only ask about a number, as in "what does event 9999 mean?". */
const LOOKUP_WORDS = new Set(['event', 'error', 'mean', 'meaning']);
/** A query of this many words counts as a question, so results need not contain every word. */
const MIN_QUESTION_WORDS = 4;
/** A partial match is shown only if it has this share of the best score. */
const MIN_PARTIAL_SHARE = 0.25;

/**
 * Returns the sections that match the query, best first. If the best one lacks a query word,
 * corrects the spelling of unknown words. An unknown error number is reported and left out of the
 * search, together with its label, which would otherwise match other errors.
 */
export function search(
  searchIndex: PreparedSearchIndex,
  query: string,
  limit = 20,
): SearchResponse {
  const { unknownNumbers, remainingQuery, mention } = lookUpNumbers(searchIndex.sections, query);
  if (unknownNumbers.length === 0) {
    const response = searchWithCorrection(searchIndex, query, mention, limit);
    const isUnknown = response.count === 0 && /^\d+$/.test(query.trim());
    return isUnknown ? { ...response, unknownNumbers: [query.trim()] } : response;
  }
  const hasKeywords = normalizedWordsOf(remainingQuery).some(
    (word) => !isStopWord(word) && !LOOKUP_WORDS.has(word),
  );
  return {
    ...searchWithCorrection(searchIndex, hasKeywords ? remainingQuery : '', mention, limit),
    unknownNumbers,
  };
}

function searchWithCorrection(
  searchIndex: PreparedSearchIndex,
  text: string,
  mention: PreparedSection | undefined,
  limit: number,
): SearchResponse {
  const response = runQuery(searchIndex, text, mention, limit);
  const hasJoinedPair = normalizedWordsOf(text).some((word) =>
    isJoinedPair(searchIndex.dictionary, word),
  );
  if (response.count > 0 && !response.isPartial && !hasJoinedPair) return response;
  const correctedQuery = correctTypos(searchIndex, joinSplitWords(searchIndex.dictionary, text));
  if (correctedQuery === text) return response;
  const corrected = runQuery(searchIndex, correctedQuery, mention, limit);
  return corrected.count > 0 ? { ...corrected, correctedQuery } : response;
}

/** Replaces each misspelt word with the site's spelling, and leaves the rest as typed. */
function correctTypos(searchIndex: PreparedSearchIndex, text: string): string {
  const { dictionary, sections } = searchIndex;
  return tokenize(text).reduceRight((corrected, { form, start, end }) => {
    const word =
      isStopWord(form) || inflectionsOf(searchIndex, form).length > 0
        ? form
        : correctSpelling(dictionary, form);
    if (word === form) return corrected;
    const spelling = spellingOnSite(sections, word, text.slice(start, end));
    return corrected.slice(0, start) + spelling + corrected.slice(end);
  }, text);
}

function runQuery(
  searchIndex: PreparedSearchIndex,
  text: string,
  mention: PreparedSection | undefined,
  limit: number,
): SearchResponse {
  const query = parseQuery(searchIndex, text);
  if (query.terms.length === 0) return { count: 0, results: [] };
  const matches = dropWeakMatches(
    limitResultsPerProduct(rankSections(searchIndex, query), query.words),
    query,
  );
  const exactMatch = findExactMatchSection(searchIndex.sections, text) ?? mention;
  const ranked = [
    ...(exactMatch ? [{ section: exactMatch, hasAll: true, question: undefined }] : []),
    ...matches.filter(({ section }) => section !== exactMatch),
  ];
  return {
    count: ranked.length,
    results: ranked.slice(0, limit).map((match) => resultOf(match, query, text)),
    ...(ranked[0]?.hasAll === false && { isPartial: true }),
  };
}

/** Keeps the partial matches only for a question, or if no section contains every word. */
function dropWeakMatches(matches: readonly Match[], { words }: Query): Match[] {
  const fullMatches = matches.filter(({ hasAll }) => hasAll);
  if (fullMatches.length > 0 && words.length < MIN_QUESTION_WORDS) return fullMatches;
  const minScore = (matches[0]?.score ?? 0) * MIN_PARTIAL_SHARE;
  return matches.filter(({ hasAll, score }) => hasAll || score > minScore);
}

/** Returns the term as typed, or the variant that the section has instead. */
function wordToHighlight({ wordSequence }: PreparedSection, { word, variants }: Term): string {
  return [...variants.keys()].find((variant) => wordSequence.includes(` ${variant}`)) ?? word;
}

function resultOf(
  { section, question }: Pick<Match, 'section' | 'question'>,
  { terms }: Query,
  queryText: string,
): SearchResult {
  const { address, heading, page, text, words, hasWarning } = section;
  const keywords = terms.map((term) => wordToHighlight(section, term));
  // The heading "Mount a database" has the words of Mount-Database, but does not show that name.
  const isNameOnlyInText = queryText
    .toLowerCase()
    .match(/\w+-\w+/g)
    ?.some((name) => text.toLowerCase().includes(name) && !heading.toLowerCase().includes(name));
  const headingMatches =
    !isNameOnlyInText &&
    keywords.every((word) => words.heading.some((form) => form.startsWith(word)));
  const excerpt = excerptOf(text, keywords, headingMatches);
  return {
    address,
    heading,
    page,
    ...(question !== undefined && { question }),
    excerpt,
    ...(hasWarning && { hasWarning }),
  };
}
