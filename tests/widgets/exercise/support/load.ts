import { findExercise } from '#authoring';
import type { ExerciseDefinition } from '#widgets/exercise/index.ts';

const loaded: Record<string, ExerciseDefinition> = {};

/** Loads an exercise once, as the browser receives it. */
export const load = (name: string): ExerciseDefinition =>
  (loaded[name] ??= JSON.parse(JSON.stringify(findExercise(name))) as ExerciseDefinition);
