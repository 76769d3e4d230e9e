/** A word in normalised form, with its position in the text. */
export interface SearchToken {
  readonly form: string;
  readonly start: number;
  readonly end: number;
}

/** Splits text into words, normalising case, accents and plural endings. */
export function tokenize(text: string): SearchToken[] {
  return [...text.matchAll(/[\p{L}\p{N}]+/gu)].map(({ 0: word, index }) => ({
    form: normalizeWord(word),
    start: index,
    end: index + word.length,
  }));
}

export function normalizedWordsOf(text: string): string[] {
  return tokenize(text).map(({ form }) => form);
}

/** Matches plurals that add "es". Others, such as "databases" and "caches", add only "s". */
const ES_PLURAL = /(?:ss|x|sh|(?<!ca)ch|status|\bbus|alias)es$/;

function normalizeWord(word: string): string {
  const plain = word.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();
  if (plain.length < 4 || plain === 'alias' || !/^[a-z]+$/.test(plain)) return plain;
  // Four-letter words such as "ties" and "dies" add only "s".
  if (plain.length > 4 && plain.endsWith('ies')) return `${plain.slice(0, -3)}y`;
  return ES_PLURAL.test(plain) ? plain.slice(0, -2) : plain.replace(/([^su])s$/, '$1');
}

const KEYBOARD_ROWS = ['qwertyuiop', 'asdfghjkl', 'zxcvbnm'];
/** In words of at least this length, a different vowel is treated as a typo. */
const LONG_WORD_LENGTH = 8;

/** True if two letters are easily confused: adjacent keys, or vowels in a long word. */
function areConfusable(a: string, b: string, length: number): boolean {
  const keyPosition = (letter: string): readonly [row: number, column: number] => {
    const row = KEYBOARD_ROWS.findIndex((keys) => keys.includes(letter));
    return [row, (KEYBOARD_ROWS[row]?.indexOf(letter) ?? 0) + row / 2];
  };
  const [row, column] = keyPosition(a);
  const [otherRow, otherColumn] = keyPosition(b);
  if (length >= LONG_WORD_LENGTH && /^[aeiou]{2}$/.test(a + b)) return true;
  return Math.abs(row - otherRow) <= 1 && Math.abs(column - otherColumn) <= 1;
}

/**
 * True if the words differ by one inserted, omitted, confusable or transposed letter. Other
 * substitutions, such as "master" and "faster", are treated as different words.
 */
export function differsByTypo(a: string, b: string): boolean {
  const [short, long] = a.length <= b.length ? [a, b] : [b, a];
  if (long.length - short.length > 1) return false;
  let prefixLength = 0;
  while (prefixLength < short.length && short[prefixLength] === long[prefixLength])
    prefixLength += 1;
  const rest = (word: string, from: number): string => word.slice(prefixLength + from);
  if (short.length < long.length) return rest(short, 0) === rest(long, 1);
  return (
    (rest(short, 1) === rest(long, 1) &&
      areConfusable(short[prefixLength] ?? '', long[prefixLength] ?? '', short.length)) ||
    (short[prefixLength] === long[prefixLength + 1] &&
      short[prefixLength + 1] === long[prefixLength] &&
      rest(short, 2) === rest(long, 2))
  );
}
