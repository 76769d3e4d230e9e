const LANGUAGES = ['en', 'de', 'fr', 'es', 'it', 'pt', 'nl', 'da', 'sv', 'nb', 'pl', 'ru'];
/** Abbreviations that Windows uses but that are not the start of the month's name. */
const IRREGULAR: readonly (readonly [string, number])[] = [
  ['mrz', 3],
  ['mrt', 3],
];
const SHORTEST_ABBREVIATION = 3;

let months: ReadonlyMap<string, number | undefined> | undefined;

/** Maps every month name and abbreviation to its number, or to undefined if it is ambiguous. */
function listMonths(): ReadonlyMap<string, number | undefined> {
  const monthsByName = new Map<string, number | undefined>(IRREGULAR);
  for (const language of LANGUAGES) {
    const options = { day: 'numeric', month: 'long', timeZone: 'UTC' } as const;
    const format = new Intl.DateTimeFormat(language, options);
    for (let month = 1; month <= 12; month += 1) {
      const parts = format.formatToParts(Date.UTC(2000, month - 1, 15));
      const name = parts.find(({ type }) => type === 'month')?.value.toLowerCase() ?? '';
      for (let length = SHORTEST_ABBREVIATION; length <= name.length; length += 1) {
        const prefix = name.slice(0, length);
        monthsByName.set(
          prefix,
          monthsByName.has(prefix) && monthsByName.get(prefix) !== month ? undefined : month,
        );
      }
    }
  }
  return monthsByName;
}

/** Returns the number of a month (1 to 12) from its name or abbreviation in a common language. */
export function parseMonthName(name: string): number | undefined {
  months ??= listMonths();
  return months.get(name.toLowerCase());
}
