import type { APIRoute, GetStaticPaths } from 'astro';
import { findExercise, readExercises } from '#authoring';
import { isHiddenDraftLink } from '#site';

export const getStaticPaths = (() =>
  readExercises().exercises.map(({ name }) => ({ params: { name } }))) satisfies GetStaticPaths;

/** An exercise, which an article loads when the reader starts it. */
export const GET: APIRoute = ({ params: { name = '' } }) => {
  const exercise = findExercise(name);
  const isExplainedInDraft = isHiddenDraftLink(exercise?.explainedIn ?? '');
  return Response.json(isExplainedInDraft ? { ...exercise, explainedIn: undefined } : exercise);
};
