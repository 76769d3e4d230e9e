/** Replaces the typographic spaces and hyphens that look ordinary but break a pasted command. */
export const withOrdinarySpaces = (text: string): string =>
  text
    .replaceAll(/[\u00A0\u2000-\u200A\u202F]/g, ' ')
    .replaceAll(/[\u00AD\u200B\u2060\uFEFF]/g, '')
    .replaceAll('\u2011', '-');

/** Copies text. Returns false if the browser refuses, as it does on HTTP pages and in most iframes. */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(withOrdinarySpaces(text));
    return true;
  } catch {
    return false;
  }
}
