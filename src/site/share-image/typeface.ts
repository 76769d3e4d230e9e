import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import satori from 'satori';

const require = createRequire(import.meta.url);
const FONT_PACKAGE = '@fontsource/source-serif-4';
const subsets = Object.keys(require(`${FONT_PACKAGE}/unicode.json`) as object);
const read = (file: string): Buffer => readFileSync(require.resolve(file));

/** The site's font, followed by the fallbacks: its non-Latin subsets, and Inter for symbols such as ≠. */
export const shareImageFonts = ([400, 600] as const).flatMap((weight) => [
  ...subsets.map((subset) => ({
    name: subset === 'latin' ? 'Source Serif 4' : subset,
    data: read(`${FONT_PACKAGE}/files/source-serif-4-${subset}-${weight}-normal.woff`),
    weight,
  })),
  {
    name: 'Inter',
    data: read(`inter-ui/Inter (web)/Inter-${weight === 400 ? 'Regular' : 'SemiBold'}.woff`),
    weight,
  },
]);

async function canDraw(text: string): Promise<boolean> {
  let isComplete = true;
  await satori(
    { type: 'div', props: { children: text } },
    {
      width: 1200,
      fonts: shareImageFonts,
      embedFont: false,
      // Satori asks for another font when none has a character.
      loadAdditionalAsset: async () => {
        isComplete = false;
        return [];
      },
    },
  );
  return isComplete;
}

/** The excluded emoji mean "not". */
const EMOJI = String.raw`(?:(?![❌❎⛔🚫])[\p{Extended_Pictographic}\p{Emoji_Modifier}\p{Regional_Indicator}\s])+`;
const OUTER_EMOJI = new RegExp(`^${EMOJI}|${EMOJI}$`, 'gu');

/**
 * Returns the text in characters that the fonts have. Emoji at either end may be left out. Without any
 * other character the meaning could change, so the result is then empty.
 */
export async function drawableText(text: string): Promise<string> {
  const plain = text
    .normalize('NFC')
    .replace(/[\u2010\u2011]/g, '-')
    .replace(/[^\S\u00A0]/g, ' ')
    .replace(/\p{Default_Ignorable_Code_Point}/gu, '');
  for (const candidate of [plain, plain.replace(OUTER_EMOJI, '')])
    if (await canDraw(candidate)) return candidate;
  return '';
}
