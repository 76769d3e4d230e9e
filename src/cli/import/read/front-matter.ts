import { parse as parseToml } from 'smol-toml';
import { parseDocument, visit, type Range } from 'yaml';
import { quoteYamlString } from '#authoring';
import type { PostFrontMatter } from '../types.ts';

export interface FrontMatterAndBody {
  readonly frontMatter: PostFrontMatter;
  readonly format: 'yaml' | 'toml' | 'json' | 'lines' | 'none';
  readonly body: string;
  /** The numbers of the lines that have syntax errors, starting at 1. */
  readonly errorLines: readonly number[];
}

export const isPlainObject = (value: unknown): value is PostFrontMatter =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Returns the offsets of YAML scalars. In invalid YAML, only block scalars have reliable ends. */
function scalarRanges(text: string): Range[] {
  const document = parseDocument(text, { uniqueKeys: false, strict: false });
  const ranges: Range[] = [];
  visit(document, {
    Scalar: (_key, { type, range }) => {
      if (range && (document.errors.length === 0 || type?.startsWith('BLOCK'))) ranges.push(range);
    },
  });
  return ranges;
}

/** Quotes values that start with an asterisk, which YAML would otherwise read as aliases. */
function withoutAliases(text: string): string {
  let ranges: Range[] | undefined;
  return text.replace(
    /^(\s*(?:- )?(?:[\w.-]+:\s+)?)(\*.*\S)\s*$/gm,
    (whole, prefix: string, value: string, at: number) => {
      const offset = at + prefix.length;
      ranges ??= scalarRanges(text);
      const isInsideScalar = ranges.some(([start, end]) => start < offset && offset < end);
      return isInsideScalar ? whole : prefix + quoteYamlString(value);
    },
  );
}

/** Returns the mapping in a YAML text, or undefined if the text is invalid or is not a mapping. */
function parseMapping(text: string): PostFrontMatter | undefined {
  const document = parseDocument(text, {
    uniqueKeys: false,
    logLevel: 'error',
    // Accept a closing bracket at the start of a line, although the specification forbids it.
    strict: false,
  });
  if (document.errors.length > 0) return undefined;
  const value: unknown = document.toJS() ?? {};
  return isPlainObject(value) ? value : undefined;
}

/** Parses YAML. If it is invalid, reads each top-level key separately, and an invalid value as text. */
export function parseLenientYaml(text: string): {
  frontMatter: PostFrontMatter;
  errorLines: number[];
} {
  const yaml = withoutAliases(text.replace(/^\t+/gm, (tabs) => '  '.repeat(tabs.length)));
  const mapping = parseMapping(yaml);
  if (mapping) return { frontMatter: mapping, errorLines: [] };
  const frontMatter: Record<string, unknown> = {};
  for (const entry of yaml.split(/^(?=\w)/m)) {
    const [, key, value] = /^([\w.-]+):[ \t]*(.*)/.exec(entry) ?? [];
    Object.assign(frontMatter, parseMapping(entry) ?? (key && { [key]: value }));
  }
  const [error] = parseDocument(yaml, { uniqueKeys: false, strict: false }).errors;
  return { frontMatter, errorLines: [error?.linePos?.[0].line ?? 1] };
}

function stringifyDates(value: unknown): unknown {
  if (value instanceof Date) return value.toISOString();
  if (Array.isArray(value)) return value.map(stringifyDates);
  if (!isPlainObject(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, each]) => [key, stringifyDates(each)]),
  );
}

/** Parses TOML. If it is invalid, falls back to reading simple `key = value` lines. */
export function parseLenientToml(text: string): {
  frontMatter: PostFrontMatter;
  errorLines: number[];
} {
  try {
    return { frontMatter: stringifyDates(parseToml(text)) as PostFrontMatter, errorLines: [] };
  } catch (error) {
    const { line = 1 } = error as { line?: number };
    const pairs = [...text.matchAll(/^([\w.-]+)[ \t]*=[ \t]*(['"]?)(.*?)\2[ \t]*$/gm)];
    const frontMatter = Object.fromEntries(pairs.map(([, key = '', , value = '']) => [key, value]));
    return { frontMatter, errorLines: [line] };
  }
}

/** Reads unconditional assignments, such as `draft = true`, from JavaScript or Python. */
export function parseVariableAssignments(text: string): PostFrontMatter {
  const pairs = [
    ...text.matchAll(
      /(?<!\?[^\n]*)\b(\w+)['"]?\s*[:=]\s*(?:(['"`])(.*?)\2|(true|false|[\d-]+)\b)(?!\s+in\b)/gi,
    ),
  ];
  return Object.fromEntries(
    pairs.toReversed().map(([, key = '', , quoted, bare = '']) => [key, quoted ?? bare]),
  );
}

/** Returns the index after the JSON object that starts the text, or -1 if it is unclosed. */
export function endOfObject(text: string): number {
  let depth = 0;
  for (const { 0: token, index } of text.matchAll(/"(?:\\.|[^"\\])*"|[{}]/g)) {
    if (token === '{') depth += 1;
    if (token === '}') depth -= 1;
    if (depth === 0) return index + 1;
  }
  return -1;
}

function readJson(text: string): FrontMatterAndBody | undefined {
  const end = endOfObject(text);
  try {
    const frontMatter: unknown = JSON.parse(text.slice(0, end));
    if (!isPlainObject(frontMatter)) return undefined;
    return { frontMatter, format: 'json', body: text.slice(end), errorLines: [] };
  } catch {
    return undefined;
  }
}

const FENCED = /^\s*(---|\+\+\+|;;;)(\w+)?[ \t]*\r?\n([\s\S]*?)^\1[ \t]*(?:\r?\n|$)/im;
/** Matches front matter without the opening `---`, which Hexo accepts. */
const NO_OPENING_FENCE = /^((?:[\w-]+:.*\r?\n(?:[ \t]+.*\r?\n|- .*\r?\n)*)+)---+[ \t]*(?:\r?\n|$)/;
/** Matches front matter without the closing delimiter. */
const NO_CLOSING_FENCE =
  /^\s*(---|\+\+\+)[ \t]*\n((?:[\w.-]+[ \t]*[:=].*\n(?:[ \t]+.*\n|- .*\n)*)+)/;
/** Matches Pelican and MultiMarkdown headers, which end at the first blank line. */
const HEADER_LINES = /^(?:[a-z][\w-]*:[ \t]*.*\r?\n(?:[ \t]+\S.*\r?\n)*)+(?=\r?\n|$)/i;

/** Splits a post into its front matter (YAML, TOML, JSON or header lines) and its body. */
export function splitPostFrontMatter(text: string): FrontMatterAndBody {
  if (/^\s*\{\s*"/.test(text)) {
    const json = readJson(text.trimStart());
    if (json) return json;
  }
  const fencedMatch = FENCED.exec(text);
  if (fencedMatch?.index === 0) {
    const [block, delimiter, language, content = ''] = fencedMatch;
    const body = text.slice(block.length);
    const lineOffset = text.slice(0, block.indexOf(content)).split('\n').length - 1;
    if (language === 'json' || delimiter === ';;;') {
      const json = readJson(content.trim().startsWith('{') ? content.trim() : `{${content}}`);
      const frontMatter = json?.frontMatter ?? {};
      return { frontMatter, format: 'json', body, errorLines: json ? [] : [lineOffset] };
    }
    if (language !== undefined && !/^(?:yaml|yml|toml)$/i.test(language)) {
      const frontMatter = parseVariableAssignments(content);
      const errorLines = Object.keys(frontMatter).length > 0 ? [] : [lineOffset];
      return { frontMatter, format: 'lines', body, errorLines };
    }
    const format = language === 'toml' || delimiter === '+++' ? 'toml' : 'yaml';
    const { frontMatter, errorLines } = (format === 'toml' ? parseLenientToml : parseLenientYaml)(
      content,
    );
    return { frontMatter, format, body, errorLines: errorLines.map((line) => line + lineOffset) };
  }
  const [unopenedBlock, inside] = NO_OPENING_FENCE.exec(text) ?? [];
  if (unopenedBlock !== undefined && inside !== undefined) {
    return { ...parseLenientYaml(inside), format: 'yaml', body: text.slice(unopenedBlock.length) };
  }
  const [unclosedBlock, mark, unclosedContent = ''] = NO_CLOSING_FENCE.exec(text) ?? [];
  if (unclosedBlock !== undefined && /^(?:title|date|draft|layout)\b/im.test(unclosedContent)) {
    const format = mark === '+++' ? 'toml' : 'yaml';
    const { frontMatter } = (format === 'toml' ? parseLenientToml : parseLenientYaml)(
      unclosedContent,
    );
    return { frontMatter, format, body: text.slice(unclosedBlock.length), errorLines: [1] };
  }
  const [header] = HEADER_LINES.exec(text) ?? [];
  if (header === undefined || !/^(?:title|date):/im.test(header))
    return { frontMatter: {}, format: 'none', body: text, errorLines: [] };
  // An indented line continues the value on the line above.
  const unfolded = header.replaceAll(/[ \t]*\r?\n[ \t]+/g, ' ');
  const pairs = [...unfolded.matchAll(/^([\w-]+):[ \t]+(.*\S)/gm)];
  const frontMatter = Object.fromEntries(
    pairs.map(([, key = '', value = '']) => [key.toLowerCase(), value]),
  );
  return { frontMatter, format: 'lines', body: text.slice(header.length), errorLines: [] };
}
