import type { APIRoute } from 'astro';
import { publishedTerms } from '#site';

/** The tooltip text of every term by slug, which articles load on demand. */
export const GET: APIRoute = () =>
  new Response(
    JSON.stringify(Object.fromEntries(publishedTerms().map(({ slug, tip }) => [slug, tip]))),
  );
