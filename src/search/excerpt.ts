import { tokenize } from './tokenize.ts';

/** A segment of an excerpt. `marked` is true if it matches a search term. */
export interface ExcerptSegment {
  readonly text: string;
  readonly marked: boolean;
}

const LEADING_CONTEXT = 60;
const EXCERPT_LENGTH = 170;
const LONGEST_WORD = 60;

/**
 * Returns the text around the first match, split into segments for highlighting.
 * @param headingMatches True if the heading has every keyword, so the excerpt starts at the top.
 */
export function excerptOf(
  text: string,
  keywords: readonly string[],
  headingMatches: boolean,
): ExcerptSegment[] {
  const words = tokenize(text);
  const hits = words.filter(({ form }) => keywords.some((word) => form.startsWith(word)));
  const firstHitStart = headingMatches ? 0 : (hits[0]?.start ?? 0);
  const from =
    firstHitStart <= LEADING_CONTEXT ? 0 : wordStart(text, firstHitStart - LEADING_CONTEXT);
  const to =
    from + EXCERPT_LENGTH >= text.length ? text.length : wordStart(text, from + EXCERPT_LENGTH);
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

/** Moves a position back to the start of its word, unless the word is very long or has no spaces around it, as in Chinese. */
function wordStart(text: string, at: number): number {
  const start = text.lastIndexOf(' ', at) + 1;
  return at - start > LONGEST_WORD ? at : start;
}
