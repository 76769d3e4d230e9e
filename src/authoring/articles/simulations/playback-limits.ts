// The `from` and `until` attributes, which select the part of a run that a `<Do>` or `<Predict>` plays.
import { parseTimedAction, type Milliseconds, type Plan, type ScriptedRun } from '#model';
import type { Problem } from '../../problems.ts';
import type { MdxComponentUsage } from '../mdx-component-usages.ts';
import { parseTimeAfterFirstAction, timeAttributeProblems } from './static-figures.ts';

/** The value of `until` that leaves the script's next action to the reader. */
const NEXT_ACTION = 'next-action';

type Limits<Value> = Readonly<Record<'from' | 'until', Value | undefined>>;

const parsePlaybackLimit = (text: string | undefined): Milliseconds | undefined =>
  text === undefined ? undefined : parseTimeAfterFirstAction(text);

/** Returns a tag's limits, measured from the first action. Without a next action, playback has no limit. */
export function playbackLimitsOf(
  plan: Plan,
  script: ScriptedRun | undefined,
  attributes: Partial<Limits<string>>,
): Limits<Milliseconds> {
  const from = parsePlaybackLimit(attributes.from);
  if (attributes.until !== NEXT_ACTION)
    return { from, until: parsePlaybackLimit(attributes.until) };
  const times = (script?.do ?? []).map((text) => parseTimedAction(plan, text).after);
  const first = Math.min(...times);
  const later = times.map((time) => time - first).filter((time) => time > (from ?? 0));
  return { from, until: later.length > 0 ? Math.min(...later) - 1 : undefined };
}

export function playbackLimitProblems({
  attributes: { from, until },
}: MdxComponentUsage): Problem[] {
  if (until?.value === NEXT_ACTION) return from ? timeAttributeProblems(from) : [];
  const problems = [from, until].flatMap((limit) => (limit ? timeAttributeProblems(limit) : []));
  if (problems.length > 0 || !until) return problems;
  if (parseTimeAfterFirstAction(until.value) > (parsePlaybackLimit(from?.value) ?? 0)) return [];
  const message = `playback would stop before it starts; make "until" later than ${from?.value ?? '0s'}`;
  return [{ ...until.location, message }];
}
