const BYTES_PER_UNIT: Readonly<Record<string, number>> = { kB: 2 ** 10, MB: 2 ** 20, GB: 2 ** 30 };

/** Accepts either case without the `i` flag, which a JSON Schema pattern cannot have. */
export const SIZE_PATTERN = /^(\d{1,6})([kKmMgG][bB])$/;

/** Thrown when a size has invalid syntax. The message explains the correct syntax. */
export class SizeError extends Error {
  override readonly name = 'SizeError';
}

/** Parses a size such as `40kB` or `18MB` to bytes (1 MB is 1,024 kB). Throws `SizeError`. */
export function parseSize(text: string): number {
  const [, digits = '', unit = ''] = SIZE_PATTERN.exec(text) ?? [];
  const unitEntry = Object.entries(BYTES_PER_UNIT).find(
    ([name]) => name.toLowerCase() === unit.toLowerCase(),
  );
  if (unitEntry) return Number(digits) * unitEntry[1];
  throw new SizeError(
    `"${text}" is not a valid size; use a whole number and a unit, such as 40kB or 18MB`,
  );
}

/** Formats a size in the syntax that `parseSize` accepts. */
export function formatSize(bytes: number): string {
  const [unit = 'kB', unitBytes = 2 ** 10] =
    Object.entries(BYTES_PER_UNIT).findLast(([, size]) => bytes >= size && bytes % size === 0) ??
    [];
  return `${bytes / unitBytes}${unit}`;
}

/** Formats a size for display, such as `18 MB`. */
export function describeSize(bytes: number): string {
  return formatSize(bytes).replace(/(?=[kMG]B$)/, ' ');
}
