// Restores the line breaks that a forum or a chat program has removed.
import { wordsOf } from './cells.ts';
import { findHeadings, underlinedCount } from './headings.ts';
import { PROPERTY } from './lines.ts';
import type { Vocabulary } from './types.ts';

/** Matches headings and rows on one line, with no underline between them. */
const HEADINGS_THEN_ROWS =
  /^(Name(?: [A-Za-z]+){0,12} [A-Za-z]*(?:Length|State|Status|Time|Weight)) (\D*\d.*)/;
const BEFORE_PROMPT = /(?<=[^\s:]) (?=(?:PS|\[PS\]) [A-Z]:\\)/;

function splitTable(line: string, vocabulary: Vocabulary): string[] | undefined {
  const underline = line.includes('-- ') ? /(?<=[a-z]) +((?:-{2,} +){2,})/i.exec(line) : null;
  if (!underline) {
    const [, headings, rows = ''] = HEADINGS_THEN_ROWS.exec(line) ?? [];
    const firstLines = headings?.replace(/(?: Length)+(?: State)?$/, '');
    return firstLines && findHeadings([firstLines], vocabulary) ? [firstLines, rows] : undefined;
  }
  const [whole, dashes = ''] = underline;
  const words = wordsOf(line.slice(0, underline.index)).map(({ text }) => text);
  const first = words.findIndex(
    (word) => /^[A-Z][\w ]+$/.test(word) && vocabulary.isKnownKey(vocabulary.keyOf(word)),
  );
  // Any further words are the second lines of wrapped headings.
  const headings = words.slice(first, first + underlinedCount(dashes)).join(' ');
  if (first < 0 || !findHeadings([headings, dashes], vocabulary)) return undefined;
  const rows = line.slice(underline.index + whole.length);
  return [words.slice(0, first).join(' '), headings, dashes, rows];
}

function splitList(line: string): string[] | undefined {
  if (
    !line.includes(' : ') ||
    !/(?:Status|State|Result|QueueLength|QuorumType|_desc) +: /.test(line)
  )
    return undefined;
  const parts = line.trim().split(/ (?=(?:[A-Z]|[a-z]{1,30}_)\w{1,60} +:(?!\S))/);
  return parts.length > (PROPERTY.test(line) ? 1 : 2) ? parts : undefined;
}

/** Puts each command, the headings of a table and each property of a list on a line of its own. */
export function restoreLineBreaks(line: string, vocabulary: Vocabulary): string[] {
  const outputs = line.includes('PS') ? line.split(BEFORE_PROMPT) : [line];
  return outputs.flatMap((text) => splitTable(text, vocabulary) ?? splitList(text) ?? text);
}
