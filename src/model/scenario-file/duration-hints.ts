import type { Milliseconds } from '../core/kernel/instant.ts';
import { DurationError, formatDuration, parseDuration } from '../core/wording/duration.ts';

/** The words that authors write for each unit. */
const UNIT_SPELLINGS: Readonly<Record<string, RegExp>> = {
  ms: /^(?:ms|msecs?|millis(?:econds?)?)$/i,
  s: /^(?:s|secs?|seconds?)$/i,
  m: /^(?:m|mins?|minutes?)$/i,
  h: /^(?:h|hrs?|hours?)$/i,
  d: /^(?:d|days?)$/i,
};

const NUMBER_AND_UNIT = /(\d+(?:[.,]\d+)?)\s*([a-z]*)\s*/giy;

/** Returns the unit that a word stands for, such as `m` for "minutes". */
export function unitMeantBy(word: string): string | undefined {
  return Object.keys(UNIT_SPELLINGS).find((unit) => UNIT_SPELLINGS[unit]?.test(word));
}

function tryParseDuration(text: string): Milliseconds | undefined {
  try {
    return parseDuration(text);
  } catch (error) {
    if (error instanceof DurationError) return undefined;
    throw error;
  }
}

/** A comma separates thousands in "1,500ms", and is a decimal point in "1,5s". */
function withoutComma(number: string, unit: string): string {
  return number.replace(',', unit === 'ms' && /,\d{3}$/.test(number) ? '' : '.');
}

/** Returns the valid form of a duration such as "3 min", "1,5s" or "1h 30m", if it is clear. */
export function suggestDuration(text: string): string | undefined {
  const terms = [...text.trim().matchAll(NUMBER_AND_UNIT)];
  if (terms.length === 0 || terms.map(([term]) => term).join('') !== text.trim()) return undefined;
  const corrected: string[] = [];
  let total = 0;
  for (const [, number = '', word = ''] of terms) {
    const unit = word === '' && terms.length === 1 ? 's' : unitMeantBy(word);
    const term = unit && withoutComma(number, unit) + unit;
    const milliseconds = term === undefined ? undefined : tryParseDuration(term);
    if (term === undefined || milliseconds === undefined) return undefined;
    corrected.push(term);
    total += milliseconds;
  }
  return corrected.length === 1 ? corrected[0] : formatDuration(total);
}

/** Parses a duration. If it is mistyped, the `DurationError` suggests the valid form. */
export function parseDurationWithHints(text: string): Milliseconds {
  try {
    return parseDuration(text);
  } catch (error) {
    const suggestion = suggestDuration(text);
    if (!(error instanceof DurationError) || suggestion === undefined) throw error;
    throw new DurationError(`${error.message} (did you mean "${suggestion}"?)`);
  }
}
