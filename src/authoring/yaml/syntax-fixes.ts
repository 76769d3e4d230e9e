import { LineCounter, parseDocument, visit } from 'yaml';
import { suggestIndentationsForLine, indentOf, isAligned } from './indentation.ts';
import { quoteYamlString, withoutCurlyQuotes } from './quotes.ts';

/** A decimal comma, which YAML reads as a list separator. */
interface DecimalComma {
  readonly offset: number;
  readonly message: string;
}

/** Finds decimal commas in unquoted durations and sizes, such as `[1,5s power-off NODE1]`. */
export function findDecimalCommas(text: string): DecimalComma[] {
  if (!/\d,\d/.test(text)) return [];
  const commas: DecimalComma[] = [];
  visit(parseDocument(text), {
    Scalar(_key, { value, range }) {
      const offset = range?.[1] ?? 0;
      const [, rest] = /^,(\d+(?:ms|[smhd]|[kMG]B))\b/.exec(text.slice(offset, offset + 20)) ?? [];
      if (typeof value !== 'number' || rest === undefined) return;
      commas.push({ offset, message: `use a decimal point instead of a comma: ${value}.${rest}` });
    },
  });
  return commas;
}

/** Replaces decimal commas with points so that the rest of the file can be parsed. */
export function replaceDecimalCommas(text: string, commas: readonly DecimalComma[]): string {
  return commas.reduce(
    (result, { offset }) => `${result.slice(0, offset)}.${result.slice(offset + 1)}`,
    text,
  );
}

/** Unicode spaces that come with pasted text and that YAML treats as ordinary characters. */
const UNICODE_SPACES = '\u00A0\u2000-\u200A\u202F\u205F\u3000';
const INVISIBLE_CHARACTER = `[${UNICODE_SPACES}\u00AD\u200B\u2060\uFEFF]`;
/** Matches an invisible character in the indentation, or after a list hyphen or key. */
const LEADING_INVISIBLE = new RegExp(`^[ \\t]*(?:- )?(-|[\\w.-]+:)?(${INVISIBLE_CHARACTER})(.*)$`);
const TRAILING_INVISIBLE = new RegExp(`${INVISIBLE_CHARACTER}+(?=\\s*$)`, 'gm');

const CHARACTER_NAMES: Readonly<Record<string, string>> = {
  '\u00A0': 'a no-break space',
  '\u00AD': 'a soft hyphen',
  '\u2009': 'a thin space',
  '\u200B': 'a zero-width space',
  '\u202F': 'a narrow no-break space',
  '\uFEFF': 'a byte order mark',
};

/** Replaces trailing invisible characters with spaces, so they do not become part of a value. */
export function replaceTrailingInvisibleCharacters(text: string): string {
  return text.replaceAll(TRAILING_INVISIBLE, (characters) => ' '.repeat(characters.length));
}

/** Reports invisible characters that make a line invalid YAML. Lines and columns start at 1. */
export function findInvisibleCharacters(
  lines: readonly string[],
): readonly { readonly line: number; readonly column: number; readonly message: string }[] {
  return lines.flatMap((lineText, index) => {
    const [, before, character = '', rest = ''] = LEADING_INVISIBLE.exec(lineText) ?? [];
    if (character === '') return [];
    const where = before === undefined ? `before "${rest.trim()}"` : `after "${before}"`;
    const canBeRemoved =
      !new RegExp(`[${UNICODE_SPACES}]`).test(character) &&
      (before === undefined || /^\s/.test(rest));
    const advice = canBeRemoved ? 'remove it' : 'replace it with an ordinary space';
    const message = `found ${CHARACTER_NAMES[character] ?? 'an invisible character'} ${where}; ${advice}`;
    return [{ line: index + 1, column: lineText.indexOf(character) + 1, message }];
  });
}

/** A suggested fix for a line of invalid YAML. `line` starts at 1, and `correctedLine` is the new text. */
interface LineFix {
  readonly line: number;
  readonly correctedLine: string;
  readonly advice: string;
  /** The whole corrected file, if the advice applies to other lines too. */
  readonly correctedLines?: readonly string[];
}

/** True if the YAML has no errors up to and including this line. */
function parsesUpTo(lines: readonly string[], line: number): boolean {
  const counter = new LineCounter();
  const { errors } = parseDocument(lines.join('\n'), { lineCounter: counter, prettyErrors: false });
  return errors.every(({ pos }) => counter.linePos(pos[0]).line > line);
}

/** Fixes a key that lacks its colon or the space after the colon. */
function fixKeySeparator(lines: readonly string[], line: number): LineFix | undefined {
  const [, prefix = '', key = '', colon, value = ''] =
    /^(\s*(?:- )?)([A-Za-z][\w-]*)(?:(:)(?=\S)|\s+|$)(.*)$/.exec(lines[line - 1] ?? '') ?? [];
  if (key === '') return undefined;
  const correctedEntry = `${key}: ${value}`.trim();
  const missing = colon === undefined ? 'colon' : 'space';
  const mayContinueText = /\s/.test(value) && /:\s+\w+\s+\w/.test(lines[line - 2] ?? '');
  const alternative = mayContinueText
    ? ', or indent the line by two spaces if it continues the text above'
    : '';
  const example = correctedEntry.includes('"') ? correctedEntry : `"${correctedEntry}"`;
  const advice = `a ${missing} is missing after "${key}${colon ?? ''}"; write ${example}${alternative}`;
  return { line, correctedLine: prefix + correctedEntry, advice };
}

const TAB_INDENT = /^ *\t\s*\S/;
const SPACE_COUNTS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight'];

function withTabsReplaced(lines: readonly string[], width: number): string[] {
  const spaces = ' '.repeat(width);
  return lines.map((each) => each.replace(/^\s+/, (indent) => indent.replaceAll('\t', spaces)));
}

/**
 * Finds the number of spaces that each tab stands for. A line with too little indentation is often
 * valid YAML with another meaning, so the widest tab that aligns every line is preferred.
 */
function findTabWidth(
  lines: readonly string[],
  tabLines: readonly number[],
  line: number,
): number | undefined {
  const alignedWidths = [8, 7, 6, 5, 4, 3, 2, 1, 0].filter((width) => {
    const corrected = withTabsReplaced(lines, width);
    return tabLines.every((each) => isAligned(corrected, each));
  });
  const widths = [...new Set([...alignedWidths, 2, 4, 6, 8, 0])];
  const findValidUpTo = (last: number): number | undefined =>
    widths.find((width) => parsesUpTo(withTabsReplaced(lines, width), last));
  return findValidUpTo(Infinity) ?? findValidUpTo(line);
}

function describeTabChange(width: number | undefined, isOneTab: boolean): string {
  const tabs = isOneTab ? 'it' : 'each tab';
  if (width === undefined) return `replace ${tabs} with spaces`;
  if (width === 0) return `remove ${tabs}`;
  return `replace ${tabs} with ${SPACE_COUNTS[width]} ${width === 1 ? 'space' : 'spaces'}`;
}

/** Suggests replacing indentation tabs with spaces, once for the whole file if that repairs it. */
function fixTab(lines: readonly string[], line: number): LineFix | undefined {
  const lineText = lines[line - 1] ?? '';
  if (!/^ *\t/.test(lineText)) return undefined;
  const tabLines = lines.flatMap((each, index) => (TAB_INDENT.test(each) ? index + 1 : []));
  const width = findTabWidth(lines, tabLines, line);
  const correctedLines = withTabsReplaced(lines, width ?? 2);
  const fixesOtherLines = tabLines.length > 1 && parsesUpTo(correctedLines, Infinity);
  const change = fixesOtherLines
    ? `${describeTabChange(width, false)} in the indentation of this file (${tabLines.length} lines)`
    : describeTabChange(width, !/^ *\t *\t/.test(lineText));
  return {
    line,
    correctedLine: correctedLines[line - 1] ?? '',
    advice: `found a tab before "${lineText.trim()}"; ${change}`,
    ...(fixesOtherLines && { correctedLines }),
  };
}

/** Removes a Markdown code fence that was pasted along with the YAML. */
function fixCodeFence(lines: readonly string[], line: number): LineFix | undefined {
  const lineText = (lines[line - 1] ?? '').trim();
  if (!/^(?:```|~~~)/.test(lineText)) return undefined;
  return {
    line,
    correctedLine: '',
    advice: `"${lineText}" is a Markdown code fence, not YAML; remove this line`,
  };
}

/** Lists the ways to align a line with a key or list item near it. */
function indentationFixes(lines: readonly string[], line: number): LineFix[] {
  const lineText = lines[line - 1] ?? '';
  return suggestIndentationsForLine(lines, line).map(({ indent, description }) => {
    const excess = indentOf(lineText) - indent;
    const spaces = Math.abs(excess) === 1 ? 'one space' : `${Math.abs(excess)} spaces`;
    const change = excess > 0 ? 'is indented too far; remove' : 'is not indented enough; add';
    const advice = `"${lineText.trim()}" ${change} ${spaces} to align it with ${description}`;
    return { line, correctedLine: ' '.repeat(indent) + lineText.trimStart(), advice };
  });
}

/** Quotes a value that YAML would not read as text. */
function fixMissingQuotes(lines: readonly string[], line: number): LineFix | undefined {
  const [, prefix = '', value = ''] =
    /^(\s*(?:- )?[\w.-]+:\s+)(\S.*?)\s*$/.exec(lines[line - 1] ?? '') ?? [];
  const isOpenList = /^[[{]/.test(value) && !/[\]}]/.test(value);
  if (value === '' || isOpenList) return undefined;
  const text = /^(['"])(.*)\1$/.exec(value)?.[2] ?? withoutCurlyQuotes(value);
  const correctedLine = prefix + quoteYamlString(text);
  const reason = text.includes(': ') ? 'contains a colon' : 'contains a special YAML character';
  const correctedEntry = correctedLine.trim().replace(/^- /, '');
  return {
    line,
    correctedLine,
    advice: `the text ${reason}; put it in quotes, as in ${correctedEntry}`,
  };
}

function parsesWith(lines: readonly string[], fix: LineFix, line: number): boolean {
  return parsesUpTo(fix.correctedLines ?? lines.with(fix.line - 1, fix.correctedLine), line);
}

/** True if the fix removes every syntax error, so that no other error needs to be reported. */
export function fixesAllSyntaxErrors(lines: readonly string[], fix: LineFix): boolean {
  return parsesWith(lines, fix, Infinity);
}

/**
 * Suggests a fix for a YAML syntax error on or next to `errorLine`, because the parser can be off
 * by one. Tabs and code fences are always reported; other fixes only if the result parses.
 */
export function suggestYamlFix(lines: readonly string[], errorLine: number): LineFix | undefined {
  const nearbyLines = [errorLine, errorLine + 1, errorLine - 1];
  for (const line of nearbyLines) {
    const certainFix = fixTab(lines, line) ?? fixCodeFence(lines, line);
    if (certainFix) return certainFix;
  }
  const candidateFixes = [
    ...nearbyLines.map((line) => fixKeySeparator(lines, line)),
    ...nearbyLines.flatMap((line) => indentationFixes(lines, line)),
    fixMissingQuotes(lines, errorLine),
  ].filter((fix) => fix !== undefined);
  return (
    candidateFixes.find((fix) => fixesAllSyntaxErrors(lines, fix)) ??
    candidateFixes.find((fix) => parsesWith(lines, fix, Math.max(errorLine, fix.line)))
  );
}
