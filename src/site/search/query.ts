import { stemmer } from 'stemmer';
import type { Variants } from './bm25.ts';
import type { PreparedSearchIndex } from './prepare.ts';
import { normalizedWordsOf } from './tokenize.ts';

/** Common words that say nothing about the topic of a query. */
const STOP_WORDS = new Set(
  normalizedWordsOf(
    `a an and any are as at be been but by can come could did do does exactly for from had happen has have how i if
    in is it its just me my not of on one or our should so than that the their them then there these they this
    to up use was we were what when where which who why will with would you your
    about actually also anyone anything please possible really someone something get am being having into go goes going went
    basically briefly simply truly usually explain describe tell understand wonder consider matter
    people purpose necessary essential important
    s t v don doesn didn isn won wouldn couldn shouldn`,
  ),
);

/** The value of each kind of inexact match, relative to the word as typed. */
const MATCH_VALUES = {
  sameStem: 0.6,
  synonym: 0.5,
  unfinishedWord: 1,
  /** A longer word that starts with a complete one, such as "driver" for "drive". */
  longerWord: 0.1,
};

/** Readers type "2 async replicas", but the text says "two asynchronous replicas". */
const FULL_WORDS = new Map([
  ...['two', 'three', 'four', 'five', 'six', 'seven', 'eight'].map(
    (word, index) => [`${index + 2}`, word] as const,
  ),
  ...Object.entries({
    admin: 'administrator',
    app: 'application',
    async: 'asynchronous',
    auto: 'automatic',
    config: 'configuration',
    db: 'database',
    dbs: 'database',
    info: 'information',
    max: 'maximum',
    mgmt: 'management',
    repl: 'replication',
    sync: 'synchronous',
  }),
]);

export interface Term {
  readonly word: string;
  readonly variants: Variants;
}

export interface Query {
  /** All the normalised words, in order. */
  readonly words: readonly string[];
  /** The words to search for. They include stop words only if the query has no others. */
  readonly terms: readonly Term[];
}

export const isStopWord = (word: string): boolean => STOP_WORDS.has(word);

export function parseQuery(searchIndex: PreparedSearchIndex, text: string): Query {
  const words = normalizedWordsOf(text);
  const keywords = words.filter((word) => !isStopWord(word));
  const terms = [...new Set(keywords.length > 0 ? keywords : words)].map((word) => ({
    word,
    variants: variantsOf(searchIndex, word, word === words.at(-1)),
  }));
  return { words, terms };
}

/** Returns the site's words that have the same stem as this one. */
export function inflectionsOf(
  { wordsByStem }: PreparedSearchIndex,
  word: string,
): readonly string[] {
  return wordsByStem.get(stemmer(word)) ?? [];
}

function variantsOf(searchIndex: PreparedSearchIndex, word: string, isLastWord: boolean): Variants {
  const { dictionary, synonyms } = searchIndex;
  const variants = new Map([[word, 1]]);
  const add = (words: readonly string[], value: number): void => {
    for (const variant of words) variants.set(variant, Math.max(value, variants.get(variant) ?? 0));
  };
  const spelledOut = FULL_WORDS.get(word);
  if (spelledOut) add([spelledOut], 1);
  const inflections = inflectionsOf(searchIndex, spelledOut ?? word);
  add(inflections, MATCH_VALUES.sameStem);
  add(
    synonyms.filter((group) => group.some((synonym) => inflections.includes(synonym))).flat(),
    MATCH_VALUES.synonym,
  );
  const completions = dictionary.vocabulary.filter((known) => known.startsWith(word));
  if (!completions.includes(word)) add(completions, MATCH_VALUES.unfinishedWord);
  else if (isLastWord) add(completions, MATCH_VALUES.longerWord);
  return variants;
}
