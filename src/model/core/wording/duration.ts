import type { Milliseconds } from '../kernel/instant.ts';

const UNITS: Readonly<Record<string, Milliseconds>> = {
  ms: 1,
  s: 1_000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
};

export const DURATION_PATTERN = /^(\d{1,12})(?:\.(\d{1,3}))?(ms|s|m|h|d)$/;

/** Thrown when a duration has invalid syntax. The message explains the correct syntax. */
export class DurationError extends Error {
  override readonly name = 'DurationError';
}

/**
 * Parses a duration such as `500ms`, `1.2s`, `5m`, `2h` or `1d`, with at most three decimals, to
 * whole milliseconds. Digits are parsed as text, so `1.2s` is exactly 1,200. Throws
 * `DurationError`.
 */
export function parseDuration(text: string): Milliseconds {
  const match = DURATION_PATTERN.exec(text);
  if (!match) {
    throw new DurationError(
      `"${text}" is not a valid duration; use a number and a unit, such as 500ms, 1.2s, 5m, 2h or 1d`,
    );
  }
  const [, whole = '0', decimals = '', unit = 'ms'] = match;
  const unitMs = UNITS[unit] ?? 1;
  const thousandths = Number(whole) * 1_000 + Number(decimals.padEnd(3, '0'));
  const milliseconds = (thousandths * unitMs) / 1_000;
  if (milliseconds > Number.MAX_SAFE_INTEGER)
    throw new DurationError(`"${text}" exceeds the maximum duration`);
  if (!Number.isInteger(milliseconds)) {
    throw new DurationError(`"${text}" is not a whole number of milliseconds`);
  }
  return milliseconds;
}

/** Returns an error hint if a duration is not a whole number of hours, or null if it is. */
export function validateWholeHours(milliseconds: Milliseconds): string | null {
  const hours = Math.ceil(milliseconds / 3_600_000);
  return hours * 3_600_000 === milliseconds
    ? null
    : `use a whole number of hours, such as ${formatDuration(hours * 3_600_000)}`;
}

/** Formats a duration exactly, in the largest unit that needs at most three decimals. */
export function formatDuration(milliseconds: Milliseconds): string {
  for (const unit of ['d', 'h', 'm', 's'] as const) {
    const unitMs = UNITS[unit] ?? 1;
    if (milliseconds >= unitMs && Number.isInteger((milliseconds * 1_000) / unitMs)) {
      return `${milliseconds / unitMs}${unit}`;
    }
  }
  return `${milliseconds}ms`;
}
