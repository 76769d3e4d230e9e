import { capitalised } from '#helpers';
import { admonitionStyleOf, convertNotesToBlockquotes, maskCode } from '#authoring';

/**
 * Matches the first line of an MkDocs admonition, collapsible section or tab. Lower-case words after
 * the type are CSS classes, but text that starts with a capital letter is an unquoted title.
 */
const BLOCK_START =
  /^([ \t]*)(!!!|\?\?\?\+?|===[!+]?)[ \t]+(?:([\w-]+)(?: +([A-Z][^"]*?)|[\w -]*))?(?:"(.*)")?[ \t]*$/;
const FENCE = /^[ \t]*(`{3,}|~{3,})/;
const LIST_ITEM = /^(?:[*+-]|\d+[.)])\s/;
const QUOTE_MARKER = /^[ \t]*>/;

const indentWidthOf = (line: string): number =>
  (/^[ \t]*/.exec(line)?.[0] ?? '').replaceAll('\t', '    ').length;

/** Returns the opening and closing lines that replace the block's MkDocs syntax. */
function wrapperLines(
  marker: string,
  name: string,
  title: string | undefined,
): [string[], string[]] {
  if (marker.startsWith('===')) return [[`**${title ?? name}**`, ''], []];
  const heading = title ?? (admonitionStyleOf(name) === undefined ? capitalised(name) : '');
  if (marker.startsWith('?')) {
    const open = marker.endsWith('+') ? ' open' : '';
    return [
      [`<details${open}>`, `<summary>${heading || capitalised(name)}</summary>`, ''],
      ['', '</details>'],
    ];
  }
  const kind = admonitionStyleOf(name) === undefined ? 'note' : name.toLowerCase();
  return [[`:::${kind}${heading === '' ? '' : `[${heading}]`}`], [':::']];
}

/** Returns the index of the first line after the block that begins at index `start`. */
function endOfBlock(lines: readonly string[], start: number, indent: number): number {
  let end = start + 1;
  for (let at = end; at < lines.length; at += 1) {
    const line = lines[at] ?? '';
    if (line.trim() === '') continue;
    if (indentWidthOf(line) < indent + 2) break;
    end = at + 1;
  }
  return end;
}

const dedented = (line: string, width: number): string => {
  const text = line.replace(/^[ \t]*/, '');
  return text === '' ? '' : ' '.repeat(Math.max(0, indentWidthOf(line) - width)) + text;
};

/** True if the line at index `at` is indented by at least four spaces and is not in a list item. */
const isIndentedCode = (lines: readonly string[], at: number): boolean =>
  indentWidthOf(lines[at] ?? '') >= 4 &&
  !LIST_ITEM.test(lines.slice(0, at).findLast((line) => /^\S/.test(line)) ?? '');

/** Returns the lines of the quotation that begins at index `start`, which all have this marker. */
function quotationAt(lines: readonly string[], start: number, marker: string): string[] {
  let end = start + 1;
  while (lines[end]?.startsWith(marker)) end += 1;
  return lines.slice(start, end);
}

/** Converts the blocks in a quotation, where the site supports only the `> [!NOTE]` form of a note. */
function convertQuotation(lines: readonly string[], marker: string): readonly string[] {
  const content = lines.map((line) => line.slice(marker.length).replace(/^ /, ''));
  const blocks = convertBlocks(content);
  const converted = convertNotesToBlockquotes(blocks).lines.map(({ text }) => text);
  if (converted.join('\n') === content.join('\n')) return lines;
  const masked = maskCode(converted.join('\n'), false);
  return masked
    .restore(masked.text.replaceAll(/^\n+|\n+$|(?<=\n\n)\n+/g, ''))
    .split('\n')
    .map((line) => (line === '' ? marker : `${marker} ${line}`));
}

function convertBlocks(lines: readonly string[]): string[] {
  const result: string[] = [];
  let fence: string | undefined;
  for (let at = 0; at < lines.length; at += 1) {
    const line = lines[at] ?? '';
    const quoteMarker = QUOTE_MARKER.exec(line)?.[0];
    if (quoteMarker !== undefined && fence === undefined && !isIndentedCode(lines, at)) {
      const quotation = quotationAt(lines, at, quoteMarker);
      result.push(...convertQuotation(quotation, quoteMarker));
      at += quotation.length - 1;
      continue;
    }
    const fenceMarker = FENCE.exec(line)?.[1];
    if (fenceMarker !== undefined && (fence === undefined || fenceMarker.startsWith(fence))) {
      fence = fence === undefined ? fenceMarker : undefined;
    }
    const [, leadingWhitespace, marker = '', name = '', unquotedTitle, title = unquotedTitle] =
      (fence === undefined && BLOCK_START.exec(line)) || [];
    if (leadingWhitespace === undefined || (name === '' && title === undefined)) {
      result.push(line);
      continue;
    }
    const indent = indentWidthOf(line);
    const end = endOfBlock(lines, at, indent);
    const bodyLines = lines.slice(at + 1, end);
    const bodyIndent = Math.min(
      ...bodyLines.filter((each) => each.trim() !== '').map(indentWidthOf),
      indent + 4,
    );
    const [opening, closing] = wrapperLines(marker, name, title);
    const convertedLines = convertBlocks(bodyLines.map((each) => dedented(each, bodyIndent)));
    while (convertedLines[0]?.trim() === '') convertedLines.shift();
    const block = ['', ...opening, ...convertedLines, ...closing, ''];
    result.push(...block.map((each) => (each === '' ? '' : leadingWhitespace + each)));
    at = end - 1;
  }
  return result;
}

/** Converts MkDocs admonitions, collapsible sections and tabs to this site's syntax. */
export function convertMkDocsBlocks(text: string): string {
  if (!/^[ \t>]*(?:(?:!!!|\?\?\?|===)[+!]?[ \t]|>[ \t]*:::)/m.test(text)) return text;
  return convertBlocks(text.split('\n')).join('\n');
}
