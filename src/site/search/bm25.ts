// BM25F, as described by Robertson and Zaragoza in "The Probabilistic Relevance Framework: BM25 and
// Beyond" (2009). A word has one rarity across all fields, and its variants share that rarity, so
// neither an unusual word in a heading nor an unusual synonym can outweigh the topic of a query.

/** The saturation constant. A higher value gives more weight to repeats of a word. */
const K1 = 2;

interface FieldSettings {
  readonly weight: number;
  /** The length normalisation, from 0 to 1. It lowers the score of a match in a long field. */
  readonly b: number;
}

/** Maps each word to the documents that contain it, and to its weighted frequency in each. */
export type InvertedIndex<Document> = ReadonlyMap<string, ReadonlyMap<Document, number>>;

/** The words that match a query word, each with a value from 0 to 1. The word itself has 1. */
export type Variants = ReadonlyMap<string, number>;

/** Indexes the words in each field of the documents. */
export function buildInvertedIndex<Field extends string, Document>(
  documents: readonly Document[],
  wordsOf: (document: Document) => Readonly<Record<Field, readonly string[]>>,
  fields: Readonly<Record<Field, FieldSettings>>,
): InvertedIndex<Document> {
  const index = new Map<string, Map<Document, number>>();
  for (const [field, { weight, b }] of Object.entries(fields) as [Field, FieldSettings][]) {
    const lengths = documents.map((document) => wordsOf(document)[field].length).filter(Boolean);
    const averageLength = lengths.reduce((total, length) => total + length, 0) / lengths.length;
    for (const document of documents) {
      const words = wordsOf(document)[field];
      const frequency = weight / (1 - b + (b * words.length) / averageLength);
      for (const word of words) {
        const frequencies = index.get(word) ?? new Map<Document, number>();
        index.set(word, frequencies.set(document, (frequencies.get(document) ?? 0) + frequency));
      }
    }
  }
  return index;
}

/** Returns the inverse document frequency of a word that `matchCount` documents contain. */
export function rarityOf(matchCount: number, documentCount: number): number {
  return Math.log(1 + (documentCount - matchCount + 0.5) / (matchCount + 0.5));
}

/** Scores each document that contains a variant of one query word. Each index holds other fields. */
export function scoreVariants<Document>(
  indexes: readonly InvertedIndex<Document>[],
  variants: Variants,
  documentCount: number,
): Map<Document, number> {
  const frequencies = new Map<Document, number>();
  for (const index of indexes)
    for (const [word, value] of variants)
      for (const [document, frequency] of index.get(word) ?? [])
        frequencies.set(document, (frequencies.get(document) ?? 0) + value * frequency);
  const rarity = rarityOf(frequencies.size, documentCount);
  return new Map(
    [...frequencies].map(([document, frequency]) => [
      document,
      (rarity * frequency) / (frequency + K1),
    ]),
  );
}
