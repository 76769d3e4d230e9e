import { tokenize, type SearchToken } from './tokenize.ts';

/** A segment of an excerpt. `marked` is true if it matches a search term. */
export interface ExcerptSegment {
  readonly text: string;
  readonly marked: boolean;
}

const LEADING_CONTEXT = 60;
const EXCERPT_LENGTH = 170;
const LONGEST_WORD = 60;

/**
 * Returns the text around the best match, split into segments for highlighting.
 * @param headingMatches True if the heading already shows the match, so the excerpt starts at the top.
 */
export function excerptOf(
  text: string,
  keywords: readonly string[],
  headingMatches: boolean,
): ExcerptSegment[] {
  const hits = tokenize(text).filter(({ form }) => keywords.some((word) => form.startsWith(word)));
  let [from, to] = rangeAround(text, 0);
  let bestScore = 0;
  for (const hit of headingMatches ? [] : hits) {
    const [start, end] = rangeAround(text, hit.start);
    const shownHits = hits.filter((each) => each.start >= hit.start && each.end <= end);
    const score = scoreOf(shownHits, keywords);
    if (score > bestScore) [from, to, bestScore] = [start, end, score];
  }
  const segments: ExcerptSegment[] = [];
  const add = (start: number, end: number, marked: boolean): void => {
    if (end > start) segments.push({ text: text.slice(start, end), marked });
  };
  let position = from;
  for (const { start, end } of hits) {
    if (start < from || end > to) continue;
    add(position, start, false);
    add(start, end, true);
    position = end;
  }
  add(position, to, false);
  if (from > 0) segments.unshift({ text: '… ', marked: false });
  if (to < text.length) segments.push({ text: ' …', marked: false });
  return segments;
}

/** Returns the start and end of the excerpt for a match at this position. */
function rangeAround(text: string, at: number): [from: number, to: number] {
  const from = at <= LEADING_CONTEXT ? 0 : wordStart(text, at - LEADING_CONTEXT);
  const to =
    from + EXCERPT_LENGTH >= text.length ? text.length : wordStart(text, from + EXCERPT_LENGTH);
  return [from, to];
}

/**
 * Scores the matches in an excerpt. Each keyword counts once. It counts for more as a whole word,
 * and more again directly after the previous keyword, as in the name of a cmdlet.
 */
function scoreOf(hits: readonly SearchToken[], keywords: readonly string[]): number {
  let total = 0;
  for (const [index, word] of keywords.entries()) {
    const scores = hits.map(({ form, start }, position) => {
      if (!form.startsWith(word)) return 0;
      const previous = hits[position - 1];
      const isInPhrase = previous?.end === start - 1 && previous.form === keywords[index - 1];
      return (form === word ? 3 : 2) + (isInPhrase ? 2 : 0);
    });
    total += Math.max(0, ...scores);
  }
  return total;
}

/** Moves a position back to the start of its word, unless the word is very long or has no spaces around it, as in Chinese. */
function wordStart(text: string, at: number): number {
  const start = text.lastIndexOf(' ', at) + 1;
  return at - start > LONGEST_WORD ? at : start;
}
