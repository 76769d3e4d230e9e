import { htmlToHast, type HastNode } from 'satteri';

/** Converts a scalar front matter value to a string. Lists and mappings give an empty string. */
export function scalarToString(value: unknown): string {
  return /^(?:string|number|boolean)$/.test(typeof value) ? String(value as string) : '';
}

function textContentOf(node: HastNode): string {
  if (node.type === 'text') return node.value;
  return 'children' in node ? node.children.map(textContentOf).join('') : '';
}

/** Returns the text content of an HTML fragment, such as the title `Q&amp;A`. */
export function htmlToPlainText(html: string): string {
  return /[&<]/.test(html) ? textContentOf(htmlToHast(html, { fragment: true })) : html;
}

const decodedEntities = new Map<string, string>();

function decodeEntity(reference: string): string {
  return decodedEntities.getOrInsertComputed(reference, htmlToPlainText);
}

/** Decodes the HTML character references in a string, such as `Q&amp;A`. */
export function decodeHtmlEntities(text: string): string {
  return text.replaceAll(/&(?:#\d+|#x[\da-f]+|[a-z]\w*);/gi, decodeEntity);
}
