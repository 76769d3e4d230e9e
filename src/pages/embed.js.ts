// The script that gives other sites `<cluster-simulation>` and `<cluster-do>`.
import type { APIRoute } from 'astro';
import { publishedScenarioNames, siteConfiguration } from '#site';
import { bundleSiteScript } from '#components/simulation/embed/bundle-script.ts';

export const GET: APIRoute = async () => {
  const facts = { name: siteConfiguration.name, scenarios: publishedScenarioNames() };
  return new Response(await bundleSiteScript(facts), {
    headers: { 'Content-Type': 'text/javascript; charset=utf-8' },
  });
};
