const UNIT_NAMES: Readonly<Record<string, string>> = {
  ms: 'millisecond',
  s: 'second',
  min: 'minute',
  h: 'hour',
};

/** Spells out the time units in a value for use in a sentence: `1 h 3 min` is `1 hour 3 minutes`. */
export function withUnitsSpelledOut(value: string): string {
  return value.replaceAll(
    /([\d.]+) (ms|s|min|h)\b/g,
    (_match, amount: string, unit: string) =>
      `${amount} ${UNIT_NAMES[unit]}${amount === '1' ? '' : 's'}`,
  );
}
