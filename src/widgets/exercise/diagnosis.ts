import { describeList } from '#helpers';
import { CHECKS, type CheckId } from '../checks.ts';
import type { Progress } from './play.ts';
import type { ExerciseDefinition } from './types.ts';

/** Whether the reader had the evidence for the fault before acting. */
export interface Diagnosis {
  readonly basis: 'checked' | 'partly-checked' | 'guessed';
  readonly text: string;
}

const listChecks = (ids: readonly CheckId[]): string =>
  describeList(ids.map((id) => `“${CHECKS[id].label}”`));

/** Returns the checks with which the recommended solution begins. */
function revealingChecksOf({
  checks,
  choices,
  solution: { steps },
}: ExerciseDefinition): CheckId[] {
  const firstChoice = steps.findIndex((step) => choices.some(({ id }) => id === step));
  return checks.filter((id) => steps.slice(0, firstChoice).includes(id));
}

/** Returns null if the recommended solution itself acts without a check. Waiting is not acting. */
export function diagnosisOf(exercise: ExerciseDefinition, log: Progress['log']): Diagnosis | null {
  const revealing = revealingChecksOf(exercise);
  if (revealing.length === 0) return null;
  const firstAction = log.findIndex(
    (entry) => 'choice' in entry && entry.choice.actions.length > 0,
  );
  const hasActed = firstAction >= 0;
  const earlier = hasActed ? log.slice(0, firstAction) : log;
  const done = revealing.filter((id) =>
    earlier.some((entry) => 'check' in entry && entry.check === id),
  );
  const skipped = revealing.filter((id) => !done.includes(id));
  const when = hasActed ? 'Before you acted' : 'Before you finished';
  if (skipped.length === 0)
    return { basis: 'checked', text: `${when}, ${listChecks(done)} had shown you the fault.` };
  const risk = hasActed && exercise.risk ? ` ${exercise.risk}` : '';
  return done.length === 0
    ? {
        basis: 'guessed',
        text: `${when}, no check had shown you the fault. ${listChecks(skipped)} would have shown it.${risk}`,
      }
    : {
        basis: 'partly-checked',
        text: `${when}, you had only part of the evidence. You ran ${listChecks(done)}, but not ${listChecks(skipped)}.${risk}`,
      };
}
