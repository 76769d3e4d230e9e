// Resolves the buttons of another site with the code that resolves `<Do>`. It runs in browsers.
import { formatAction, parseAction, type Plan } from '#model';
import { doOrShowProblems } from '../articles/simulations/cue-checks.ts';
import { playbackOf, resolveMoment } from '../articles/simulations/moment.ts';
import { planWithRunFirst } from '../articles/simulations/runs.ts';
import { unknownRunProblems } from '../articles/simulations/time-checks.ts';
import type { Playback } from '../articles/table/cue-types.ts';
import { withRuns } from '../articles/table/run-defaults.ts';
import {
  valuesOf,
  withAttributes,
  type AttributeValues,
  type Tag,
} from '../articles/table/tags.ts';
import { withoutWarnings } from '../problems.ts';

export type HostButton =
  | { readonly action: string; readonly play: Playback }
  | { readonly problem: string };

/** Returns a tag of another site, which has no known place in a file. */
export const hostTagOf = (
  component: Tag['component'],
  values: AttributeValues,
  { offset, paragraph, section }: Pick<Tag, 'offset' | 'paragraph' | 'section'>,
): Tag =>
  withAttributes(
    {
      component,
      location: { file: '', line: offset, column: 0 },
      attributes: {},
      text: '',
      listItemCount: 0,
      itemNumber: undefined,
      offset,
      paragraph,
      section,
    },
    values,
  );

/**
 * Works out what each of a simulation's buttons plays, or what is wrong with it.
 * @param run the run that the simulation's tag names
 */
export function resolveButtons(
  plan: Plan,
  run: string | undefined,
  buttons: readonly AttributeValues[],
): HostButton[] {
  const playedPlan = planWithRunFirst(plan, run);
  const written = buttons.map((values, offset) =>
    hostTagOf('Do', values, { offset, paragraph: undefined, section: 0 }),
  );
  const tags = withRuns(written, playedPlan, run);
  return tags.map((tag) => {
    const values = valuesOf(tag.attributes);
    if (!values['action']) return { problem: 'name an action, as in action="power-off NODE1"' };
    const [problem] = withoutWarnings([
      ...unknownRunProblems(plan, run ? { value: run, location: tag.location } : undefined),
      ...doOrShowProblems(tag, tags, plan, run),
    ]);
    if (problem) return { problem: problem.message };
    const action = formatAction(parseAction(plan, values['action']));
    return { action, play: playbackOf(resolveMoment(playedPlan, values)) };
  });
}
