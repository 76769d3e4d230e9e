/** The accented words that the analyser needs in labels, dates and resource types. */
const WORDS = `l’événement d’événement événement Connecté Catégorie tâche clés réseau témoin
  Témoin Schlüsselwörter Datenträger Clusterdatenträger Descripción Categoría Crítico clúster
  fév févr février août déc décembre Mär März março`.split(/\s+/);
/** The last words of French labels, which can have a no-break space before their colon. */
const LABEL_ENDS = `l’événement événement Date Connecté Source Ordinateur Description Niveau journal
  tâche clés Utilisateur`.split(/\s+/);

const WORD_BY_DAMAGED_FORM = new Map(
  [...WORDS, ...LABEL_ENDS.map((word) => `${word}\u00A0`)].map((word) => [
    word.replaceAll(/\P{ASCII}/gu, '\uFFFD'),
    word,
  ]),
);

/**
 * Read as UTF-8, an ANSI file has U+FFFD for each accented letter. Restores the known words. All
 * others keep the U+FFFD, because its letter depends on the code page.
 */
export const restoreAccentedWords = (line: string): string =>
  line.includes('\uFFFD')
    ? line.replaceAll(/[\p{L}\d\uFFFD]+/gu, (word) => WORD_BY_DAMAGED_FORM.get(word) ?? word)
    : line;
