/** Splits text into code spans, links and the text between them. A URL can contain brackets. */
export function splitInlineMarkdown(text: string): readonly string[] {
  return text.split(/(`[^`]+`|\[[^\]]+\]\((?:[^()]|\([^()]*\))+\))/);
}
