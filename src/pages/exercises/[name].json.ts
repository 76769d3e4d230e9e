import type { APIRoute, GetStaticPaths } from 'astro';
import { findExercise } from '#authoring';
import { isOffered, isUnavailableArticleLink, publishedExercises } from '#site';

export const getStaticPaths = (() =>
  publishedExercises().map(({ name }) => ({ params: { name } }))) satisfies GetStaticPaths;

/** An exercise, which an article loads when the reader starts it. */
export const GET: APIRoute = ({ params: { name = '' } }) => {
  const exercise = findExercise(name);
  return Response.json({
    ...exercise,
    ...(isUnavailableArticleLink(exercise?.explainedIn ?? '') && { explainedIn: undefined }),
    ...(!isOffered('/playground/') && { playgroundFragment: undefined }),
  });
};
