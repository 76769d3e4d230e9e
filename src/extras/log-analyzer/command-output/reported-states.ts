import { capitalised } from '#helpers';
import { detach } from '../reading/detach.ts';
import { quoteEntry, type CauseMatch } from '../stated-causes/match-causes.ts';
import type { OutputRecord } from './output-record.ts';

/** The state that a row gives to a node, a copy or another object. */
export interface ReportedState {
  readonly nouns: readonly [singular: string, plural: string];
  readonly state: string;
}

interface StateReport extends ReportedState {
  readonly slug: string;
  readonly name: string;
  readonly quote: string;
  /** Exchange 2007 lists no active copies. */
  readonly isFromDag: boolean;
}

const MAX_OBJECTS = 10_000;
const MAX_NAMED_DATABASES = 3;
const NUMBERS = ['one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

/** A DAG prints `Status`, where Exchange 2007 prints `SummaryCopyStatus`. */
export const isDagCopy = (reported: ReportedState | undefined, { keys }: OutputRecord): boolean =>
  reported?.nouns[0] === 'copy' && keys.includes('status');

const databaseOf = ({ name }: StateReport): string => name.slice(0, name.indexOf('\\'));
const isActive = ({ state }: StateReport): boolean => /^(?:dis)?mount/i.test(state);
const quoteOf = (reports: readonly StateReport[]): string =>
  reports.map(({ quote }) => quote).join('\n');

/** Keeps each state of each object once, because a paste can repeat a command. */
export class ReportedStates {
  readonly #reports = new Map<string, StateReport>();

  add(slug: string, reported: ReportedState, record: OutputRecord): void {
    const { name, text } = record;
    const isFromDag = isDagCopy(reported, record);
    const key = `${reported.nouns[0]} ${reported.state} ${name.toLowerCase() || this.#reports.size}`;
    if (this.#reports.size < MAX_OBJECTS)
      this.#reports.set(
        detach(key),
        detach({ ...reported, slug, name, isFromDag, quote: quoteEntry(text) }),
      );
  }

  /** Returns a title such as "Two copies report Healthy", or an empty string. */
  describe(slug: string): string {
    const reports = [...this.#reports.values()].filter((report) => report.slug === slug);
    const groups = Map.groupBy(reports, ({ nouns, state }) => `${nouns[0]} ${state}`);
    const clauses = [...groups.values()].flatMap(([first, ...others]) => {
      if (!first) return [];
      const count = NUMBERS[others.length] ?? (others.length + 1).toLocaleString('en-GB');
      const subject = others.length > 0 ? `${first.nouns[1]} report` : `${first.nouns[0]} reports`;
      return `${count} ${subject} ${first.state}`;
    });
    return capitalised(new Intl.ListFormat('en-GB').format(clauses));
  }

  /** Finds the databases that have more than one mounted copy. */
  mountedTwice(): CauseMatch[] {
    const copies = this.#copiesByDatabase()
      .map((all) => all.filter(({ state }) => state === 'Mounted'))
      .find(({ length }) => length > 1);
    return copies ? [{ slug: 'mounted-twice', quote: quoteOf(copies), isCommandOutput: true }] : [];
  }

  /**
   * Finds the DAG databases that have several listed copies but no active one. A single passive
   * copy is not reported, because by default the command lists only the copies on one server.
   */
  noneMounted(): CauseMatch[] {
    const databases = this.#copiesByDatabase().filter(
      (copies) =>
        new Set(copies.map(({ name }) => name.toLowerCase())).size > 1 &&
        copies.every((copy) => copy.isFromDag && !isActive(copy)),
    );
    if (databases.length === 0) return [];
    const named = databases.slice(0, MAX_NAMED_DATABASES).flat();
    const names = [...new Set(named.map(databaseOf))];
    const omitted = databases.length - MAX_NAMED_DATABASES;
    if (omitted > 0) names.push(`${omitted} other database${omitted > 1 ? 's' : ''}`);
    const list = new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(names);
    const title = `No listed copy of ${list} reports Mounted`;
    return [{ slug: 'none-mounted', title, quote: quoteOf(named), isCommandOutput: true }];
  }

  /** Groups the copies that have names such as `DB1\MBX2`. */
  #copiesByDatabase(): StateReport[][] {
    const copies = [...this.#reports.values()].filter(
      ({ nouns, name }) => nouns[0] === 'copy' && name.includes('\\'),
    );
    return [...Map.groupBy(copies, (copy) => databaseOf(copy).toLowerCase()).values()];
  }
}
