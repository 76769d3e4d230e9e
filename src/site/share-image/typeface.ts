import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

const require = createRequire(import.meta.url);
const FONT_PACKAGE = '@fontsource/source-serif-4';

/** The Unicode ranges of each font subset, such as `U+0100-02BA,U+02BD`. */
const subsets = require(`${FONT_PACKAGE}/unicode.json`) as Readonly<Record<string, string>>;

/** All subsets of the site's font. The non-Latin subsets serve as fallbacks. */
export const shareImageFonts = Object.keys(subsets).flatMap((subset) =>
  ([400, 600] as const).map((weight) => {
    const file = `${FONT_PACKAGE}/files/source-serif-4-${subset}-${weight}-normal.woff`;
    const name = subset === 'latin' ? 'Source Serif 4' : subset;
    return { name, data: readFileSync(require.resolve(file)), weight };
  }),
);

const supportedRanges = Object.values(subsets)
  .join(',')
  .replaceAll('U+', '')
  .replaceAll(/[\dA-F]+/g, '\\u{$&}')
  .replaceAll(',', '');
const UNSUPPORTED_CHARACTERS = new RegExp(`[^${supportedRanges}]`, 'gu');

/** Removes symbols that the font lacks. Returns an empty string if the font lacks any letter. */
export function removeCharactersMissingFromFont(text: string): string {
  const unsupported = text.match(UNSUPPORTED_CHARACTERS)?.join('') ?? '';
  return /\p{L}/u.test(unsupported) ? '' : text.replace(UNSUPPORTED_CHARACTERS, '').trim();
}
