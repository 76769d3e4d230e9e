import type { APIRoute, GetStaticPaths } from 'astro';
import { loadScenario } from '#authoring';
import { packScenario } from '#model';
import { isUnpublishedLink, publishedScenarioNames } from '#site';

export const getStaticPaths = (() =>
  (isUnpublishedLink('/playground/') ? [] : publishedScenarioNames()).map((name) => ({
    params: { name },
  }))) satisfies GetStaticPaths;

/** A scenario, which the playground loads when the reader opens it. */
export const GET: APIRoute = ({ params: { name = '' } }) =>
  new Response(packScenario(loadScenario(name)));
