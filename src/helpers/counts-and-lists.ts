/** Formats a whole number with thousands separators: `2,880`. */
export function formatCount(count: number): string {
  // Avoids `Intl`, which is slow on first use and lacks English locale data in some engines.
  return String(count).replace(/\B(?=(?:\d{3})+$)/g, ',');
}

/** Formats a count with its noun: `1 message`, `90 messages`, `2,880 logs`. */
export function describeCount(count: number, noun: string, plural = `${noun}s`): string {
  return `${formatCount(count)} ${count === 1 ? noun : plural}`;
}

const ORDINALS = [
  'first',
  'second',
  'third',
  'fourth',
  'fifth',
  'sixth',
  'seventh',
  'eighth',
  'ninth',
];
const SUFFIXES = ['th', 'st', 'nd', 'rd'];

/** Formats an ordinal number, spelt out below ten: `first`, `ninth`, `11th`, `22nd`. */
export function describeOrdinal(position: number): string {
  const isTeen = position % 100 >= 11 && position % 100 <= 13;
  const suffix = isTeen ? 'th' : (SUFFIXES[position % 10] ?? 'th');
  return ORDINALS[position - 1] ?? `${position}${suffix}`;
}

/** Formats a list as `A`, `A and B` or `A, B and C`. For alternatives, pass `or`. */
export function describeList(items: readonly string[], conjunction: 'and' | 'or' = 'and'): string {
  if (items.length < 2) return items.join('');
  return `${items.slice(0, -1).join(', ')} ${conjunction} ${items.at(-1) ?? ''}`;
}
