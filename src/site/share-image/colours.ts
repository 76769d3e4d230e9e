import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { locateProjectContent } from '#authoring';

const TOKENS_PATH = 'src/styles/tokens.css';

/** Returns a colour token's light-theme value, for images, which cannot switch themes. */
export function lightThemeColourOf(token: string): string {
  const css = readFileSync(join(locateProjectContent().root, TOKENS_PATH), 'utf8');
  const colour = new RegExp(`--${token}:\\s*light-dark\\(\\s*(#[\\da-f]+)`, 'i').exec(css)?.[1];
  if (colour === undefined) {
    throw new Error(
      `${TOKENS_PATH} must define --${token} as light-dark(#…, #…) for preview images`,
    );
  }
  return colour;
}
