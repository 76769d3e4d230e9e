// The entry point of sw.js. Pages are network-first, and everything else comes from the cache.
import { clientsClaim } from 'workbox-core';
import { ExpirationPlugin } from 'workbox-expiration';
import { addRoute, matchPrecache, precache, type PrecacheEntry } from 'workbox-precaching';
import { registerRoute, setCatchHandler } from 'workbox-routing';
import { NetworkFirst } from 'workbox-strategies';
import type { WorkboxPlugin } from 'workbox-core/types.js';

declare const self: {
  readonly registration: { readonly scope: string };
  addEventListener(
    type: 'activate',
    listener: (event: { waitUntil(work: unknown): void }) => void,
  ): void;
};
declare const deployment: { readonly version: string; readonly files: PrecacheEntry[] };

// A visited page needs the scripts of its own deployment, so each deployment has its own cache.
const prefix = `pull-the-plug ${self.registration.scope} `;
const cacheName = prefix + deployment.version;
self.addEventListener('activate', (event) => event.waitUntil(removeOlderCaches()));
async function removeOlderCaches(): Promise<void> {
  for (const name of await caches.keys())
    if (name.startsWith(prefix) && name !== cacheName) await caches.delete(name);
}

const precachedPage = (url: string): Promise<Response | undefined> =>
  matchPrecache(url.replace(/(?:\/|\/index\.html)?(?:[?#].*)?$/, '/index.html'));

const visited = new NetworkFirst({
  cacheName,
  networkTimeoutSeconds: 4,
  plugins: [
    new ExpirationPlugin({ maxEntries: 40, purgeOnQuotaError: true }) as WorkboxPlugin,
    {
      cachedResponseWillBeUsed: async ({ request, cachedResponse }) =>
        cachedResponse ?? precachedPage(request.url),
    },
  ],
});

precache(deployment.files);
registerRoute(({ sameOrigin, request }) => sameOrigin && request.mode === 'navigate', visited);
addRoute();
registerRoute(({ sameOrigin, request }) => sameOrigin && request.destination === 'image', visited);
// The 404 page finds the site's root with HEAD requests.
registerRoute(
  ({ url }) => url.href.startsWith(self.registration.scope),
  async ({ request }) => (await matchPrecache(request.url)) ?? fetch(request),
  'HEAD',
);
setCatchHandler(async ({ request }) => {
  const page = request.mode === 'navigate' && (await matchPrecache('404.html'));
  if (!page) return Response.error();
  const html = (await page.text()).replace('<html', '<html data-not-stored');
  return new Response(html, { status: 503, headers: page.headers });
});
clientsClaim();
