import type { LogEvidenceKey } from './evidence-keys.ts';

/** The explanation of an event ID, from one row of the Markdown table beside this file. */
export interface EventIdInfo {
  readonly meaning: string;
  readonly cause: string;
  readonly nextStep: string;
  /** The slugs of the troubleshooting entries that usually explain the event, likeliest first. */
  readonly usualCauses: readonly string[];
  /** The evidence grade (D documented, R reported, I inferred) and a letter for the source. */
  readonly source: string;
}

const GRADES: Readonly<Record<string, string>> = {
  D: 'Documented by the vendor',
  R: 'Reported by users',
  I: 'Inferred from other entries',
};

/** Spells out each grade in a source cell such as `D a p, R d`, with the letters of its sources. */
export function describeEvidenceGrades(source: string): { grade: string; letters: string[] }[] {
  return source.split(', ').map((part) => {
    const [code = '', ...letters] = part.split(' ');
    const grade = GRADES[code];
    if (grade === undefined) throw new Error(`Unknown evidence grade in “${source}”`);
    return { grade, letters };
  });
}

export function parseEventIdTable(table: string): ReadonlyMap<LogEvidenceKey, EventIdInfo> {
  const rows = table.split('\n').map((line) => line.split('|').map((cell) => cell.trim()));
  return new Map(
    rows
      // Some rows have a lower-case keyword instead of an ID. The header row is capitalised.
      .filter(([, evidenceKey = '']) => /^[\da-z][\da-z-]*$/.test(evidenceKey))
      .map(
        ([
          ,
          evidenceKey = '',
          meaning = '',
          cause = '',
          nextStep = '',
          usualCauseList = '',
          source = '',
        ]) => [
          evidenceKey,
          {
            meaning,
            cause,
            nextStep,
            usualCauses: usualCauseList.split(', ').filter((slug) => slug !== ''),
            source,
          },
        ],
      ),
  );
}
