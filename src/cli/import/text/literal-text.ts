import { maskCode } from '#authoring';
import type { Post } from '../types.ts';

/** Replaces "{" in literal text during the conversion, so that no step sees a template tag. */
const BRACE_PLACEHOLDER = '\uE003';

/** Matches `{% raw %}…{% endraw %}`, including the line break after a tag on its own line. */
const RAW_BLOCK =
  /(?:^[ \t]*\{%-?\s*raw\s*-?%\}[ \t]*\n|\{%-?\s*raw\s*-?%\})([\s\S]*?)(?:^[ \t]*\{%-?\s*endraw\s*-?%\}[ \t]*\n|\{%-?\s*endraw\s*-?%\})/gm;
/** Matches a Hugo shortcode that is commented out, which Hugo prints without the comment marks. */
const ESCAPED_SHORTCODE = /(\{\{[<%])\/\*([\s\S]*?)\*\/([>%]\}\})/g;

const hideBraces = (text: string): string => text.replaceAll('{', BRACE_PLACEHOLDER);

const unwrapRawBlocks = (text: string): string =>
  text.replace(RAW_BLOCK, (_whole, inside: string) => hideBraces(inside));

/** Hides template syntax that the author escaped, so that the conversion leaves it unchanged. */
export function protectLiteralText(post: Post): string {
  const text = post.text.replace(
    ESCAPED_SHORTCODE,
    (_whole, open: string, inside: string, close: string) => hideBraces(open + inside + close),
  );
  if (text.search(RAW_BLOCK) === -1) return text;
  // Jekyll and Eleventy run their templates before Markdown, so the tags also apply inside code.
  if (/^(?:jekyll|eleventy)$/.test(post.sourceSite.generator)) return unwrapRawBlocks(text);
  const masked = maskCode(text, false);
  return masked.restore(unwrapRawBlocks(masked.text));
}

export const restoreLiteralText = (text: string): string => text.replaceAll(BRACE_PLACEHOLDER, '{');

/** Returns the passages in which the author escaped template syntax to show it to readers. */
export function findLiteralText(text: string): string[] {
  return [RAW_BLOCK, ESCAPED_SHORTCODE].flatMap((pattern) =>
    [...text.matchAll(pattern)].map(([, ...parts]) => parts.join('')),
  );
}
