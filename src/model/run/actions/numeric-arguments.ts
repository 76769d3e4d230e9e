import { DurationError, formatDuration, parseDuration } from '../../core/wording/duration.ts';
import { formatSize, parseSize, SizeError } from '../../core/wording/size.ts';
import { ActionError } from './error.ts';

/** Defines how an action's numeric argument, such as a size, is parsed and formatted. */
interface NumericArgumentFormat {
  readonly parse: (text: string) => number;
  readonly format: (amount: number) => string;
  readonly placeholder: string;
}

function parsePercent(text: string): number {
  const percent = Number(/^(\d{1,2})%$/.exec(text)?.[1] ?? 0);
  if (percent > 0) return percent;
  throw new ActionError(`"${text}" is not a valid percentage; use a whole number from 1% to 99%`);
}

const FORMATS_BY_UNIT = {
  size: { parse: parseSize, format: formatSize, placeholder: 'SIZE' },
  duration: { parse: parseDuration, format: formatDuration, placeholder: 'DURATION' },
  percent: { parse: parsePercent, format: (percent) => `${percent}%`, placeholder: 'PERCENT' },
} satisfies Record<string, NumericArgumentFormat>;

export type NumericArgumentUnit = keyof typeof FORMATS_BY_UNIT;

export function numericArgumentFormatOf(unit: NumericArgumentUnit): NumericArgumentFormat {
  return FORMATS_BY_UNIT[unit];
}

/** Parses an action's numeric argument. Throws `ActionError` if the text is invalid. */
export function parseNumericArgument(unit: NumericArgumentUnit, text: string): number {
  try {
    return FORMATS_BY_UNIT[unit].parse(text);
  } catch (error) {
    const isParseError = error instanceof DurationError || error instanceof SizeError;
    throw isParseError ? new ActionError(error.message) : error;
  }
}
