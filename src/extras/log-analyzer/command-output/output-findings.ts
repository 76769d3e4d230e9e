import { detach } from '../reading/detach.ts';
import { STATED_CAUSES } from '../stated-causes/all-causes.ts';
import { quoteEntry, type CauseMatch } from '../stated-causes/match-causes.ts';
import type { OutputRecord } from './output-record.ts';
import { ReportedStates } from './reported-states.ts';
import { MAX_QUOTED_ROWS, UnreadTextCollector } from './unread-text.ts';
import type { CellVerdict } from './verdicts.ts';

/** Collects the verdicts on command output, with the rows that show each one. */
export class OutputFindings {
  readonly unread = new UnreadTextCollector();
  readonly #bySlug = new Map<string, { rows: CauseMatch[]; count: number }>();
  readonly #states = new ReportedStates();

  /** No record replaces another, because a repeated command may have run on a different server. */
  addRecord(record: OutputRecord, verdicts: readonly CellVerdict[]): void {
    this.unread.startOutput();
    if (!verdicts.every(Boolean)) this.unread.addRow(record.text);
    for (const column of record.otherColumns) this.unread.addColumn(column);
    for (const verdict of verdicts) {
      if (verdict) this.#add(verdict, record.text);
      if (verdict?.reported) this.#states.add(verdict.slug, verdict.reported, record);
    }
  }

  #add({ slug, queueLength = 0 }: NonNullable<CellVerdict>, text: string): void {
    const found = this.#bySlug.get(slug) ?? { rows: [], count: 0 };
    this.#bySlug.set(slug, found);
    found.count += 1;
    // The longest queues come first.
    const place = found.rows.filter((row) => (row.queueLength ?? 0) >= queueLength).length;
    if (place === MAX_QUOTED_ROWS) return;
    const row = { slug, queueLength, quote: detach(quoteEntry(text)) };
    found.rows = found.rows.toSpliced(place, 0, row).slice(0, MAX_QUOTED_ROWS);
  }

  /** Returns one match for each cause. Its quote has one row on each line. */
  finish(): CauseMatch[] {
    const causes = [...this.#bySlug].map(([slug, { rows, count }]) => {
      const lines = rows.map(({ quote }) => quote);
      if (count > rows.length)
        lines.push(`… and ${(count - rows.length).toLocaleString('en-GB')} more`);
      const title = STATED_CAUSES[slug]?.level === 'reading' ? this.#states.describe(slug) : '';
      return { ...rows[0], slug, title, quote: lines.join('\n'), isCommandOutput: true };
    });
    return [...causes, ...this.#states.mountedTwice(), ...this.#states.noneMounted()];
  }
}
