export interface Comparison {
  readonly summary: string;
  readonly differences: readonly string[];
}

const MAX_SHOWN_CHARS = 200;

/** Formats two lines as a diff. Long lines start shortly before the first difference. */
function formatLineDiff(before: string, after: string): string {
  let at = 0;
  while (at < before.length && before[at] === after[at]) at += 1;
  const from = before.length > MAX_SHOWN_CHARS && at > 40 ? at - 40 : 0;
  const [earlier, now] = [before, after].map((line) => line.slice(from, from + MAX_SHOWN_CHARS));
  return `  - ${earlier}\n  + ${now}`;
}

/** Returns a diff of the first line that differs, or null if all lines are equal. */
export function firstDifference(earlier: readonly string[], now: readonly string[]): string | null {
  const length = Math.max(earlier.length, now.length);
  for (let index = 0; index < length; index += 1) {
    const before = earlier[index] ?? '(no line)';
    const after = now[index] ?? '(no line)';
    if (before !== after) return formatLineDiff(before, after);
  }
  return null;
}
