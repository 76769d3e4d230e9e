/** Puts a non-breaking space between each number and its unit, and within `1 h 4 min`. */
export function withNonBreakingUnits(text: string): string {
  return text
    .replaceAll(/(\d h) (?=\d+ min\b)/g, '$1\u00a0')
    .replaceAll(/(\d) (?=(?:ms|s|min|h|days|%)(?!\w))/g, '$1\u00a0');
}
