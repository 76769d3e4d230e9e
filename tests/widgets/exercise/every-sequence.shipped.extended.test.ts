import { expect, test } from 'vitest';
import { reviewSteps } from '#widgets/exercise/index.ts';
import { load } from './support/load.ts';

const MAX_CHOICES = process.env['DEEP'] ? 3 : 2;

function sequencesOf(ids: readonly string[], maxLength: number): string[][] {
  if (maxLength === 0) return [[]];
  const shorter = sequencesOf(ids, maxLength - 1);
  return [[], ...shorter.flatMap((steps) => ids.map((id) => [...steps, id]))];
}

// Each pattern matches the choices that deal with the fault, in the order that they need.
test.each([
  ['check-before-handoff', /network.*move/],
  ['paused-node', /resume/],
  ['loose-cable', /cable.*mount/],
  ['dead-database-disk', /activate/],
  ['accept-the-loss', /power/],
])(
  '%s: a sequence of choices passes only if it matches %s, and every miss is explained',
  (name, remedy) => {
    const exercise = load(name);
    const ids = exercise.choices.map(({ id }) => id);
    for (const steps of sequencesOf(ids, MAX_CHOICES)) {
      const { missedTargets, missReasons, choices, diagnosis } = reviewSteps(exercise, steps);
      const attempt = steps.join();
      expect(missedTargets.length > 0 || remedy.test(attempt), attempt).toBe(true);
      expect(missReasons.filter(Boolean), attempt).toHaveLength(missedTargets.length);
      expect(diagnosis?.basis, attempt).toBe('guessed');
      const text = [...missReasons, ...choices.flatMap(({ refusals }) => refusals)].join(' ');
      expect(text, attempt).not.toMatch(/`|undefined|NaN/);
    }
    const unexplained = exercise.choices.filter(
      (choice) => choice.actions.length && !choice.explanation,
    );
    expect(unexplained).toEqual([]);
  },
);
