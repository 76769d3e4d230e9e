// Compiles the tags of another Astro site's page as if they were an article, and checks them.
import type { Plan } from '#model';
import { componentProblems } from '../articles/component-checks.ts';
import { readingOf } from '../articles/simulations/reading.ts';
import { compileArticle } from '../articles/table/table.ts';
import type { AttributeValues, Tag } from '../articles/table/tags.ts';
import { withoutWarnings } from '../problems.ts';
import { hostTagOf } from './buttons.ts';

export interface HostTag {
  /** The URL path of the tag's page. */
  readonly page: string;
  readonly component: 'Simulation' | 'Do' | 'Reading';
  readonly values: AttributeValues;
  /** The plan of the scenario that the tag names. */
  readonly plan: Plan | undefined;
  /** Tags with the same number were rendered together, so their order is that of the text. */
  readonly batch: number;
}

/** A mistake in a tag. The message names its fix. */
export class TagError extends Error {
  constructor({ page, component, values }: Omit<HostTag, 'plan' | 'batch'>, problem: string) {
    const attributes = Object.entries(values).map(([name, value]) => ` ${name}="${value}"`);
    super(`${page}: <${component}${attributes.join('')}>: ${problem}`);
    // A stack trace is of no use to an author.
    this.stack = '';
  }
}

const SCENARIO = 'scenario';

/** A tag cannot see its paragraph, so each button starts one. */
function rowsOf(tags: readonly HostTag[]): Tag[] {
  return tags.map(({ component, values, plan, batch }, offset) => {
    const paragraph = tags.slice(0, offset + 1).findLast((tag) => tag.component === 'Do');
    const { id: _id, simulation: _simulation, ...own } = values;
    const row = { ...own, scenario: plan && SCENARIO };
    return hostTagOf(component, row, { offset, paragraph, section: batch });
  });
}

/** The tags all belong to one scenario, and start with its `<Simulation>`, if it is on the page. */
function measure(tags: readonly HostTag[], reading: HostTag): string {
  const table = compileArticle(rowsOf(tags), { ids: [SCENARIO], planOf: () => tags[0]?.plan });
  const row = table.tags[tags.indexOf(reading)];
  return row ? readingOf(row, table).text : '';
}

/** True if no button is known to come before a reading, and its value depends on which one it means. */
function couldMeanAnotherRun(tags: readonly HostTag[], reading: HostTag): boolean {
  const buttons = tags.filter(({ component }) => component === 'Do');
  const isBefore = (button: HostTag): boolean =>
    button.batch === reading.batch && tags.indexOf(button) < tags.indexOf(reading);
  if (reading.values['run'] || buttons.some(isBefore)) return false;
  return buttons.some((button) => {
    const moved = { ...reading, batch: button.batch };
    const placed = tags.toSpliced(tags.indexOf(button) + 1, 0, moved);
    return measure(placed, moved) !== measure(tags, reading);
  });
}

/**
 * Returns the text of each reading, or throws `TagError` for the first mistake.
 * @param tags a `<Simulation>` and then its tags, or one `<Reading>` that names its scenario
 */
export function compileHostTags(tags: readonly HostTag[]): Map<HostTag, string> {
  const plans = new Map(tags.flatMap(({ plan }) => (plan ? [[SCENARIO, plan] as const] : [])));
  const library = { plans, ids: [SCENARIO], problems: [] };
  const [problem] = withoutWarnings(
    componentProblems({ tags: rowsOf(tags), problems: [] }, { library, terms: [] }),
  );
  const mistaken = problem && tags[problem.line];
  if (mistaken) throw new TagError(mistaken, problem.message);
  const readings = tags.filter(({ component }) => component === 'Reading');
  const unclear = readings.find((reading) => couldMeanAnotherRun(tags, reading));
  if (unclear)
    throw new TagError(
      unclear,
      'this could be about more than one run; put it after its <Do>, in the same component, or add run="…"',
    );
  return new Map(readings.map((reading) => [reading, measure(tags, reading)]));
}
