/** The visual style of a note (admonition). Every supported note name maps to one of these. */
export type AdmonitionStyle = 'note' | 'tip' | 'important' | 'warning' | 'caution';

const NAMES: Readonly<Record<AdmonitionStyle, readonly string[]>> = {
  note: 'note info abstract summary tldr example question help faq todo quote cite seealso'.split(
    ' ',
  ),
  tip: ['tip', 'hint', 'success', 'check', 'done'],
  important: ['important'],
  warning: ['warning', 'attention'],
  caution: ['caution', 'danger', 'error', 'failure', 'fail', 'missing', 'bug'],
};

/** All supported note names, starting with the five styles. */
export const ADMONITION_NAMES: readonly string[] = [
  ...new Set([...Object.keys(NAMES), ...Object.values(NAMES).flat()]),
];

/** Returns the style for a note name, ignoring case, or undefined if the name is unknown. */
export function admonitionStyleOf(name: string): AdmonitionStyle | undefined {
  const kinds = Object.keys(NAMES) as AdmonitionStyle[];
  return kinds.find((kind) => NAMES[kind].includes(name.toLowerCase()));
}

/** A line after conversion to a blockquote, with the number of characters that were prepended. */
export interface BlockquoteLine {
  readonly text: string;
  readonly added: number;
}

/** An admonition not yet closed. Its syntax is `:::` (`colons`), or `!!!` or `???` (`marks`). */
interface OpenNote {
  readonly line: number;
  readonly indent: number;
  readonly spelling: 'colons' | 'marks';
}

const COLONS = /^(\s*):::+\s*([a-z]+)\s*(?:\[(.*)\]|(.*?))\s*(?:\{.*\})?\s*$/i;
const MARKS = /^(\s*)(?:!!!|\?\?\?\+?)\s+([a-z]+)[a-z ]*(?:"(.*)")?\s*$/i;
const END = /^\s*:::+\s*$/;
/** Matches a code fence, which may follow a list marker. A second backtick run means inline code. */
const FENCE = /^[\s>]*(?:[*+-] +|\d+[.)] +)?(`{3,}(?!.*`)|~{3,})/;

const widthOf = (indent = ''): number => indent.replaceAll('\t', '    ').length;

export interface ConvertedAdmonitions {
  readonly lines: readonly BlockquoteLine[];
  /** The 1-based line numbers at which unclosed notes start. */
  readonly unclosed: readonly number[];
}

class NoteConverter {
  readonly #open: OpenNote[] = [];
  #fence: string | undefined;
  #line = 0;

  get unclosed(): number[] {
    return this.#open.flatMap(({ spelling, line }) => (spelling === 'colons' ? line : []));
  }

  read(line: string): BlockquoteLine {
    this.#line += 1;
    if (line.trim() !== '') this.#endMarks(line);
    if (this.#isCode(line)) return this.#quoted(line);
    if (END.test(line) && this.#open.at(-1)?.spelling === 'colons') {
      this.#open.pop();
      return this.#quoted('');
    }
    const colons = COLONS.exec(line);
    const marks = colons ? null : MARKS.exec(line);
    const [, indent, name = '', ...titles] = colons ?? marks ?? [];
    if (admonitionStyleOf(name) === undefined) return this.#quoted(line);
    const title = titles.find((text) => text) ?? '';
    const head = this.#quoted(`${indent ?? ''}> [!${name.toUpperCase()}] ${title}`.trimEnd());
    const spelling = colons ? 'colons' : 'marks';
    this.#open.push({ line: this.#line, indent: widthOf(indent), spelling });
    return { ...head, added: 0 };
  }

  /** Closes each `!!!` note whose indented body ends before this line. */
  #endMarks(line: string): void {
    const indent = widthOf(/^\s*/.exec(line)?.[0]);
    for (let last = this.#open.at(-1); last?.spelling === 'marks'; last = this.#open.at(-1)) {
      if (indent >= last.indent + 2) return;
      this.#open.pop();
    }
  }

  #isCode(line: string): boolean {
    const fence = FENCE.exec(line)?.[1];
    const wasCode = this.#fence !== undefined;
    if (!wasCode) this.#fence = fence;
    else if (fence?.startsWith(this.#fence ?? '') && /^[\s>`~]*$/.test(line))
      this.#fence = undefined;
    return wasCode || fence !== undefined;
  }

  #quoted(line: string): BlockquoteLine {
    let [text, added] = [line, 0];
    for (const { indent, spelling } of this.#open.toReversed()) {
      const [before, after] = [text.slice(0, indent), text.slice(indent)];
      // A `!!!` admonition's body is indented by four spaces, so "> " can replace two spaces.
      const isIndented = spelling === 'marks' && after.startsWith('    ');
      text =
        before.trim() === ''
          ? `${before.padEnd(indent)}> ${isIndented ? after.slice(2) : after}`
          : `> ${text}`;
      if (!isIndented) added += 2;
    }
    return { text: this.#open.length > 0 ? text.trimEnd() : text, added };
  }
}

/** Converts `:::note` and `!!! note` blocks to `> [!NOTE]` blockquotes, keeping line numbers. */
export function convertNotesToBlockquotes(lines: readonly string[]): ConvertedAdmonitions {
  const quoter = new NoteConverter();
  return { lines: lines.map((line) => quoter.read(line)), unclosed: quoter.unclosed };
}
