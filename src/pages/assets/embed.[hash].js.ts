// The script of the embedded pages. Hosts cache this folder for a year, so the name has a hash.
import type { APIRoute, GetStaticPaths } from 'astro';
import { getBundledEmbedScript } from '#components/simulation/embed/bundle-script.ts';

export const getStaticPaths = (async () => {
  const { hash } = await getBundledEmbedScript();
  return [{ params: { hash } }];
}) satisfies GetStaticPaths;

export const GET: APIRoute = async () => {
  const { code } = await getBundledEmbedScript();
  return new Response(code, { headers: { 'Content-Type': 'text/javascript; charset=utf-8' } });
};
