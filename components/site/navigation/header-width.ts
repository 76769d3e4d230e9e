/** The width of an article's header with the built-in links and a name of `NAME_LENGTH` characters. */
const BASE_REM = 62;
const NAME_LENGTH = 13;
// These estimates are generous, because the links use the reader's system font.
const NAME_CHARACTER_REM = 0.65;
const LINK_CHARACTER_REM = 0.55;
const LINK_PADDING_REM = 1.5;
const SHORTEST_LINK_REM = 2;

interface HeaderSettings {
  readonly name: string;
  readonly headerLinks: readonly { readonly title: string }[];
  readonly hiddenLinks: readonly string[];
}

/** Estimates the width that the header needs to show its links in a row instead of in the menu. */
export function headerWidthRem({ name, headerLinks, hiddenLinks }: HeaderSettings): number {
  const longerName = Math.max(0, name.length - NAME_LENGTH) * NAME_CHARACTER_REM;
  const extraLinks = headerLinks.reduce(
    (sum, { title }) => sum + LINK_PADDING_REM + title.length * LINK_CHARACTER_REM,
    0,
  );
  const savedWidth = hiddenLinks.length * (LINK_PADDING_REM + SHORTEST_LINK_REM);
  return Math.ceil(BASE_REM + longerName + extraLinks - savedWidth);
}
