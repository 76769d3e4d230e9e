import type { APIRoute, GetStaticPaths } from 'astro';
import { findExercise } from '#authoring';
import { isUnavailableArticleLink, publishedExercises } from '#site';

export const getStaticPaths = (() =>
  publishedExercises().map(({ name }) => ({ params: { name } }))) satisfies GetStaticPaths;

/** An exercise, which an article loads when the reader starts it. */
export const GET: APIRoute = ({ params: { name = '' } }) => {
  const exercise = findExercise(name);
  const isUnavailable = isUnavailableArticleLink(exercise?.explainedIn ?? '');
  return Response.json(isUnavailable ? { ...exercise, explainedIn: undefined } : exercise);
};
