/** Copies text. Returns false if the browser refuses, as it does on HTTP pages and in most iframes. */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}
