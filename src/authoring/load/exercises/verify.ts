import { formatAction } from '#model';
import { didYouMean, withAuthorNames } from '#model/schema';
import {
  describeDowntime,
  describeTarget,
  MAX_STEPS,
  playSteps,
  reviewSteps,
  type ExerciseDefinition,
} from '#widgets/exercise/index.ts';
import type { Report } from './convert.ts';

type Verification = (exercise: ExerciseDefinition, report: Report) => void;

const verifyUniqueIds: Verification = ({ checks, choices }, report) => {
  const taken = new Set<string>(checks);
  for (const [index, { id }] of choices.entries()) {
    if (taken.has(id))
      report(
        ['choices', index, 'id'],
        `a check or another choice already has the ID "${id}"; choose a different ID`,
      );
    taken.add(id);
  }
};

const verifySteps: Verification = (exercise, report) => {
  const ids = [...exercise.checks, ...exercise.choices.map(({ id }) => id)];
  for (const key of ['solution', 'mistake'] as const) {
    const { steps } = exercise[key];
    if (steps.length > MAX_STEPS)
      report([key, 'steps'], `there are too many steps; use at most ${MAX_STEPS}`);
    for (const [index, step] of steps.entries()) {
      if (!ids.includes(step))
        report(
          [key, 'steps', index],
          `there is no check or choice "${step}"; ${didYouMean(step, ids)}`,
        );
    }
  }
};

const verifyIncident: Verification = (exercise, report) => {
  const { plan, execution } = playSteps(exercise, []).run;
  const [refused] = execution.refusals;
  if (refused)
    report(
      ['hidden'],
      `"${withAuthorNames(plan, formatAction(refused.action))}" is refused; change or remove it. ${refused.reason.text}`,
    );
};

const verifyResults: Verification = (exercise, report) => {
  const passes = (steps: readonly string[]): boolean =>
    reviewSteps(exercise, steps).missedTargets.length === 0;
  const solution = reviewSteps(exercise, exercise.solution.steps);
  const [missed] = solution.missedTargets;
  if (missed)
    report(
      ['solution', 'steps'],
      `the solution misses the target "${describeTarget(missed)}" (downtime: ${describeDowntime(solution)}, data lost: ${solution.lostData || 'none'}); change the steps or the target`,
    );
  else if (passes([]))
    report(['targets'], 'doing nothing meets every target; add a target or make one stricter');
  else if (passes(exercise.mistake.steps))
    report(
      ['mistake', 'steps'],
      'the mistake meets every target; change the steps or make a target stricter',
    );
};

/** Each verification assumes that the earlier ones found no problem. */
export const VERIFICATIONS: readonly Verification[] = [
  verifyUniqueIds,
  verifySteps,
  verifyIncident,
  verifyResults,
];
