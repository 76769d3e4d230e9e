import { admonitionStyleOf } from '#authoring';

/** Matches the first line of an MkDocs admonition, collapsible section or tab. */
const BLOCK_START = /^([ \t]*)(!!!|\?\?\?\+?|===[!+]?)[ \t]+(?:([\w-]+)[\w -]*)?(?:"(.*)")?[ \t]*$/;
const FENCE = /^[ \t>]*(`{3,}|~{3,})/;

const indentWidthOf = (line: string): number =>
  (/^[ \t]*/.exec(line)?.[0] ?? '').replaceAll('\t', '    ').length;

const capitalised = (name: string): string => name.charAt(0).toUpperCase() + name.slice(1);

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

function convertBlocks(lines: readonly string[]): string[] {
  const result: string[] = [];
  let fence: string | undefined;
  for (let at = 0; at < lines.length; at += 1) {
    const line = lines[at] ?? '';
    const fenceMarker = FENCE.exec(line)?.[1];
    if (fenceMarker !== undefined && (fence === undefined || fenceMarker.startsWith(fence))) {
      fence = fence === undefined ? fenceMarker : undefined;
    }
    const [, leadingWhitespace, marker = '', name = '', title] =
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
  if (!/^[ \t]*(?:!!!|\?\?\?|===)[+!]?[ \t]/m.test(text)) return text;
  return convertBlocks(text.split('\n')).join('\n');
}
