import type { SearchResponse } from './search.ts';

/** Returns a sentence about the numbers that were not found, or undefined if there are none. */
export function describeUnknownNumbers({ unknownNumbers }: SearchResponse): string | undefined {
  return unknownNumbers && `No event ID or error number matches ${unknownNumbers.join(' or ')}.`;
}

/** Returns the status line above the results, or above the suggested pages if there are none. */
export function describeSearchResponse(response: SearchResponse, query: string): string {
  const { count, results, correctedQuery, isPartial } = response;
  const unknownNumbersNote = describeUnknownNumbers(response);
  if (count === 0) {
    if (unknownNumbersNote)
      return `${unknownNumbersNote} Search for words from the message, or start from one of these pages:`;
    const advice = /\s/.test(query.trim()) ? 'Try fewer words' : 'Try a different word';
    return `No results. ${advice}, or start from one of these pages:`;
  }
  const resultCount = isPartial
    ? `${count} partial ${count === 1 ? 'match' : 'matches'}`
    : `${count} ${count === 1 ? 'result' : 'results'}`;
  const corrected = correctedQuery === undefined ? '' : `“${correctedQuery}”`;
  const subject = corrected || (unknownNumbersNote ? 'your other search terms' : '');
  const truncationNote = count > results.length ? ` (showing the first ${results.length})` : '';
  const summary = resultCount + (subject && ` for ${subject}`) + truncationNote;
  return unknownNumbersNote ? `${unknownNumbersNote} The search found ${summary}.` : summary;
}
