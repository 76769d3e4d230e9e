import { differsByTypo, tokenize } from './tokenize.ts';

/** Shorter words are too often one letter away from an unrelated word. */
const MIN_SUBSTITUTION_LENGTH = 6;
const MIN_PAIR_LENGTH = 8;

/** The words that a misspelt query word can be corrected to. */
export interface Dictionary {
  readonly vocabulary: readonly string[];
  readonly headingWords: readonly string[];
  /** Adjacent words in headings, by their spelling as one word: "splitbrain" gives "split brain". */
  readonly wordPairs: ReadonlyMap<string, string>;
}

export function buildDictionary(words: readonly string[], headings: readonly string[]): Dictionary {
  const headingWords = new Set<string>();
  const wordPairs = new Map<string, string>();
  for (const heading of headings) {
    let previous = '';
    for (const { form, start, end } of tokenize(heading)) {
      const originalWord = heading.slice(start, end).toLowerCase();
      headingWords.add(form);
      if (previous) wordPairs.set(previous + form, `${previous} ${originalWord}`);
      previous = originalWord;
    }
  }
  return { vocabulary: [...new Set(words)].sort(), headingWords: [...headingWords], wordPairs };
}

/**
 * True for two words that are typed as one, even if that also starts a longer word, as "fileshare"
 * does. A short pair such as "for a" is more likely an unfinished word.
 */
export const isJoinedPair = ({ vocabulary, wordPairs }: Dictionary, word: string): boolean =>
  word.length >= MIN_PAIR_LENGTH && wordPairs.has(word) && !vocabulary.includes(word);

/** Returns the word or pair of words that an unknown word probably means, or else the word itself. */
export function correctSpelling(dictionary: Dictionary, word: string): string {
  const { vocabulary, headingWords, wordPairs } = dictionary;
  // Words with digits are not corrected, because a similar number is a different event ID.
  if (word.length < 4 || /\d/.test(word)) return word;
  if (vocabulary.some((known) => known.startsWith(word)) && !isJoinedPair(dictionary, word))
    return word;
  // Typos in the first letter are rare, so require it to match.
  const isCandidate = (known: string): boolean => known.length > 3 && known[0] === word[0];
  return (
    vocabulary.find((known) => isCandidate(known) && differsByTypo(known, word)) ??
    wordPairs.get(word) ??
    // Any wrong letter is accepted only for heading words, which readers are likely to search for.
    headingWords.find((known) => isCandidate(known) && differsByOneLetter(known, word)) ??
    word
  );
}

/**
 * Converts a normalised word, such as "redi", to the site's spelling. If the site has several, such
 * as "window" and "windows", prefers one that is a single typo away from the typed word.
 */
export function spellingOnSite(
  sections: readonly Readonly<Record<'heading' | 'text' | 'wordSequence', string>>[],
  form: string,
  typed: string,
): string {
  const spellings: string[] = [];
  for (const { heading, text, wordSequence } of sections) {
    if (!wordSequence.includes(` ${form}`)) continue;
    // Normalising can change the last letter, as in "policies", but not the ones before it.
    const words = `${heading} ${text}`.toLowerCase().split(/\P{L}+/u);
    for (const word of words.filter((candidate) => candidate.startsWith(form.slice(0, -1)))) {
      if (tokenize(word)[0]?.form !== form) continue;
      if (differsByTypo(word, typed.toLowerCase())) return word;
      spellings.push(word);
    }
  }
  // A word that is only a heading's synonym has no spelling in the sections.
  const fallback = /^[a-z]+[^su]$/.test(form) && /s$/i.test(typed) ? `${form}s` : form;
  return spellings.includes(form) ? form : (spellings[0] ?? fallback);
}

/** Joins two adjacent words, as in "heart beat", if one is unknown and the site writes them as one. */
export function joinSplitWords(dictionary: Dictionary, query: string): string {
  const isKnown = (form: string): boolean => dictionary.vocabulary.includes(form);
  const tokens = tokenize(query);
  for (const [index, token] of tokens.entries()) {
    const next = tokens[index + 1];
    if (!next || (isKnown(token.form) && isKnown(next.form))) continue;
    const joined = query.slice(0, token.end) + query.slice(next.start);
    const form = tokenize(joined)[index]?.form ?? '';
    if (!/\d/.test(form) && isKnown(form)) return joinSplitWords(dictionary, joined);
  }
  return query;
}

function differsByOneLetter(a: string, b: string): boolean {
  return (
    a.length === b.length &&
    a.length >= MIN_SUBSTITUTION_LENGTH &&
    a.split('').filter((letter, index) => letter !== b[index]).length === 1
  );
}
