import { actionsOfScriptedRun, formatAction, getById, planOf, type Scenario } from '#model';
import { withAuthorNames } from '#model/schema';
import type { Problem } from '../../problems.ts';
import type { AttributeWithLocation, MdxComponentUsage } from '../mdx-component-usages.ts';
import { parseTimeAfterFirstAction, timeAttributeProblems } from './static-figures.ts';

/** Returns an attribute's time, or infinity if it is missing, invalid or "end". */
const timeOf = (time: AttributeWithLocation | undefined): number =>
  time && timeAttributeProblems(time).length === 0
    ? parseTimeAfterFirstAction(time.value)
    : Infinity;

/** Avoids the fractions of `formatDuration`, which writes 177 s as "2.95m". */
const formatTime = (time: number): string =>
  time > 0 && time % 60_000 === 0 ? `${time / 60_000}m` : `${time / 1_000}s`;

/** Reports a valid step that plays no action, or that also shows an action that belongs to a later step. */
export function stepIntervalProblems(
  { attributes: { run, from, at } }: MdxComponentUsage,
  later: readonly MdxComponentUsage[],
  scenario: Scenario,
): Problem[] {
  const place = at ?? from;
  if (!run || !place) return [];
  const plan = planOf(scenario);
  const actions = actionsOfScriptedRun(plan, getById(scenario.tries, run.value))
    .toSorted((a, b) => a.at - b.at)
    .map((timed, _index, [first = timed]) => ({
      time: timed.at - first.at,
      text: withAuthorNames(plan, formatAction(timed.action)),
    }));
  const start = timeOf(from ?? at);
  const end = timeOf(at);
  const shown = actions.filter(({ time }) => time >= start && time <= end);
  if (from && shown.length === 0) {
    const times = actions.map(({ time, text }) => `from="${formatTime(time)}" (${text})`);
    const message = `Simulate plays no action between ${from.value} and ${at?.value ?? 'the end'}; remove "from", or use the time of an action, measured from the first one: ${times.join(', ')}`;
    return [{ ...from.location, message, canPreview: true }];
  }
  const next = later.find(
    ({ component, attributes }) =>
      component === 'Walkthrough' || (component === 'Step' && attributes['from']),
  )?.attributes;
  const nextStart = next?.['run']?.value === run.value ? timeOf(next['from']) : Infinity;
  const isNextLater = from ? nextStart > start : nextStart === start;
  const extra = shown.find(
    ({ time }) => (isNextLater && time >= nextStart) || (time === end && time !== shown[0]?.time),
  );
  if (!extra) return [];
  const previous = actions.findLast(({ time }) => time < extra.time);
  const gap = extra.time - Math.max(previous?.time ?? 0, from ? start : 0);
  const fix = previous
    ? `use at="${formatTime(extra.time - (gap > 1_000 ? 1_000 : 1))}"`
    : 'remove "run" and "at"';
  const message = `the diagram and any output here already include "${extra.text}", which happens at ${formatTime(extra.time)}; to stop before that action, ${fix}`;
  return [{ ...place.location, message, canPreview: true }];
}
