/** A key or list item that another line can be aligned with. */
export interface IndentationSuggestion {
  /** The number of characters before the key or hyphen. */
  readonly indent: number;
  /** Names the key or list item and its line, for an error message. */
  readonly description: string;
}

const LIST_ITEM = /^( *)-(?: |$)/;
const KEY = /^( *(?:- +)?)([\w.-]+):(?: |$)/;

export const indentOf = (line: string): number => line.length - line.trimStart().length;

/** Returns the list item or the key on a line, if there is one. `line` starts at 1. */
function targetOn(
  lines: readonly string[],
  line: number,
  isItem: boolean,
): IndentationSuggestion[] {
  const [, prefix, key] = (isItem ? LIST_ITEM : KEY).exec(lines[line - 1] ?? '') ?? [];
  if (prefix === undefined) return [];
  return [{ indent: prefix.length, description: `"${key ?? '-'}" on line ${line}` }];
}

/** Keeps only the keys and list items that are indented less than all earlier ones. */
function firstAtEachLevel(targets: readonly IndentationSuggestion[]): IndentationSuggestion[] {
  const kept: IndentationSuggestion[] = [];
  for (const target of targets) {
    if (target.indent < (kept.at(-1)?.indent ?? Infinity)) kept.push(target);
  }
  return kept;
}

/**
 * Lists the nearby keys or list items that a wrongly indented line could be aligned with, starting
 * with the one that needs the smallest change.
 */
export function suggestIndentationsForLine(
  lines: readonly string[],
  line: number,
): IndentationSuggestion[] {
  const lineText = lines[line - 1] ?? '';
  const isItem = LIST_ITEM.test(lineText);
  if (!isItem && !KEY.test(lineText)) return [];
  const targets = lines.map((_, index) => targetOn(lines, index + 1, isItem));
  const above = targets
    .slice(0, line - 1)
    .flat()
    .reverse();
  const below = targets.slice(line).flat();
  const distance = ({ indent }: IndentationSuggestion): number =>
    Math.abs(indent - indentOf(lineText));
  return [...firstAtEachLevel(above), ...firstAtEachLevel(below)]
    .filter((target) => distance(target) > 0)
    .sort((a, b) => distance(a) - distance(b));
}

/**
 * True if a key or list item is aligned with one above it, or is indented by the usual two spaces
 * below a key that has no value on its own line.
 */
export function isAligned(lines: readonly string[], line: number): boolean {
  const lineText = lines[line - 1] ?? '';
  const above = lines.slice(0, line - 1);
  const previous = above.findLast((text) => !/^\s*(?:#|$)/.test(text)) ?? '';
  const [, parentPrefix] = /^( *(?:- +)?)[\w.-]+:\s*(?:#.*)?$/.exec(previous) ?? [];
  if (parentPrefix !== undefined) return indentOf(lineText) === parentPrefix.length + 2;
  const isItem = LIST_ITEM.test(lineText);
  const targets = above.flatMap((_, index) => targetOn(lines, index + 1, isItem)).reverse();
  return firstAtEachLevel(targets).some(({ indent }) => indent === indentOf(lineText));
}
