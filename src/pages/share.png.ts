import type { APIRoute } from 'astro';
import { siteConfiguration, renderShareImage } from '#site';

/** The default social sharing image. */
export const GET: APIRoute = async () =>
  new Response(
    await renderShareImage({
      site: siteConfiguration.name,
      title: siteConfiguration.heading,
      eyebrow: undefined,
      footer: siteConfiguration.shareImageFooter,
    }),
  );
