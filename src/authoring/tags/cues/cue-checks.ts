// Checks `<Do>` and `<Show>`.
import { catchErrorMessage, type Problem } from '#helpers';
import { ActionError, formatAction, parseAction, RunLimitError, type Plan } from '#model';
import { parseActionWithHints, parseTimedActionWithHints, withAuthorNames } from '#model/schema';
import { valuesOf, type Tag } from '#widgets/tag.ts';
import { readingContradictedBy } from '../reading/measurement.ts';
import { attentionProblems } from '../runs/attention.ts';
import { isButton } from '../runs/buttons.ts';
import { resolveMoment, timedActionsOf } from '../runs/moment.ts';
import { describeRefusedActions } from '../runs/refused-actions.ts';
import { actionTextOf, actionTextsOf, planWithRunFirst, runTimedActions } from '../runs/runs.ts';
import {
  invalidTimeProblems,
  timesInRunProblems,
  unknownRunProblems,
} from '../runs/time-checks.ts';
import { describeFollowUp, restartProblems } from './follow-up-action.ts';
import { impliedRunProblems } from './implied-run.ts';

/** Checks that the action of a `<Do>` is valid, and that its scripted run performs it. */
function actionProblems({ attributes }: Tag, plan: Plan | null): Problem[] {
  const { action, run } = attributes;
  if (!action || !plan) return [];
  const error = catchErrorMessage(() => parseActionWithHints(plan, action.value), ActionError);
  if (error) return [{ ...action.location, message: error }];
  const script = plan.scenario.tries.find(({ id }) => id === run?.value);
  if (
    !script ||
    actionTextsOf(plan, script).includes(formatAction(parseAction(plan, action.value)))
  )
    return [];
  const choices = new Set(script.do.map((text) => `"${actionTextOf(text)}"`));
  const message = `the run "${script.id}" does not perform "${action.value}"; add it to the run’s "do" list, or name one of the run’s actions: ${[...choices].join(', ')}`;
  return [{ ...action.location, message }];
}

function timedActionProblems({ attributes }: Tag, plan: Plan | null): Problem[] {
  const { do: actions, run } = attributes;
  if (!actions || !plan) return [];
  if (run)
    return [
      {
        ...actions.location,
        message: 'the "run" and "do" attributes cannot be used together; remove one of them',
      },
    ];
  return timedActionsOf(actions.value).flatMap((text) => {
    const message = catchErrorMessage(() => parseTimedActionWithHints(plan, text), ActionError);
    return message ? [{ ...actions.location, message }] : [];
  });
}

function playProblems({ attributes }: Tag, plan: Plan | null): Problem[] {
  const { play, run, do: actions } = attributes;
  if (!play) return [];
  const problem = (message: string): Problem[] => [{ ...play.location, message }];
  if (run ?? actions)
    return problem(
      `"play" shows normal operation, which has no actions; remove "play" or "${run ? 'run' : 'do'}"`,
    );
  return plan?.copies.length === 0
    ? problem(`scenario "${plan.scenario.id}" has no passive copy to ship logs to; remove "play"`)
    : [];
}

/** Reports refused and endless actions in a valid tag that does not name a scripted run. */
function refusedActionProblems(
  { attributes }: Tag,
  earlierButtons: readonly Tag[],
  plan: Plan,
): Problem[] {
  const { action, do: actions, run, skipped } = attributes;
  if (action && skipped) {
    const message = `"${action.value}" has no effect here, because the simulation’s run first performs "${withAuthorNames(plan, skipped.value)}"; use that action in this button or in an earlier one, or name another run with run="…"`;
    return [{ ...action.location, message, canPreview: true }];
  }
  const attribute = action ?? actions;
  if (run || !attribute) return [];
  const timedActions = action
    ? [`0s ${formatAction(parseAction(plan, action.value))}`]
    : timedActionsOf(attribute.value);
  const { location } = attribute;
  try {
    const { execution } = runTimedActions(plan, timedActions);
    const followUp =
      action && execution.refusals.length > 0
        ? describeFollowUp(action.value, earlierButtons, plan)
        : undefined;
    return describeRefusedActions(execution, timedActions).map(
      ({ message, isWarning = false }) => ({
        ...location,
        message: followUp ?? message,
        isWarning,
        canPreview: true,
      }),
    );
  } catch (error) {
    if (!(error instanceof RunLimitError)) throw error;
    return [{ ...location, message: `these actions cannot be simulated: ${error.message}` }];
  }
}

/** Warns if the player cannot reach the time in a valid tag. A lasting outage has no end. */
function lateTimeWarnings({ attributes }: Tag, plan: Plan): Problem[] {
  const { at } = attributes;
  if (!at) return [];
  const { run, at: instant } = resolveMoment(plan, valuesOf(attributes));
  const message = `${at.value} is after the end of the run, so the simulation shows the end; use an earlier time or at="end"`;
  return run.goesOn || instant <= run.end ? [] : [{ ...at.location, message, isWarning: true }];
}

/** Warns if a cue names a time at which the figure contradicts a reading in its paragraph. */
function contradictionWarnings(cue: Tag, tags: readonly Tag[], plan: Plan): Problem[] {
  const { at } = cue.attributes;
  const valid = tags.filter(({ attributes }) => invalidTimeProblems(attributes).length === 0);
  const found =
    at && readingContradictedBy(cue, resolveMoment(plan, valuesOf(cue.attributes)), valid, plan);
  if (!found || found.reading.attributes['at']) return [];
  const message = `this reading is "${found.text}", but the figure beside it shows "${found.shown}"; add at="${at.value}" to the reading, or remove "at" from the <${cue.component}>`;
  return [{ ...found.reading.location, message, isWarning: true }];
}

/**
 * @param uses all the components of the article
 * @param plan the plan of the tag's simulation, or null if it has none
 * @param first the run that the simulation's tag names
 * @param figure that tag, unless the simulation is on another site
 */
export function doOrShowProblems(
  use: Tag,
  uses: readonly Tag[],
  plan: Plan | null,
  first: string | undefined,
  figure?: Tag,
): Problem[] {
  const errors = [
    ...actionProblems(use, plan),
    ...unknownRunProblems(plan, use.attributes['run']),
    ...timedActionProblems(use, plan),
    ...invalidTimeProblems(use.attributes),
    ...playProblems(use, plan),
    ...attentionProblems(use, plan, figure),
  ];
  if (!plan || errors.some(({ isWarning }) => !isWarning)) return errors;
  const { simulation } = use.attributes;
  const earlierButtons = uses
    .slice(0, uses.indexOf(use))
    .filter((tag) => isButton(tag) && tag.section === use.section)
    .filter(({ attributes }) => attributes['simulation']?.value === simulation?.value);
  const playedPlan = planWithRunFirst(plan, first);
  const runProblems = refusedActionProblems(use, earlierButtons, plan);
  if (runProblems.length === 0) runProblems.push(...timesInRunProblems(use.attributes, playedPlan));
  if (runProblems.length === 0) runProblems.push(...lateTimeWarnings(use, playedPlan));
  if (runProblems.length === 0)
    runProblems.push(
      ...restartProblems(use, earlierButtons.at(-1), plan),
      ...impliedRunProblems(use, playedPlan),
      ...contradictionWarnings(use, uses, playedPlan),
    );
  return [...errors, ...runProblems];
}
