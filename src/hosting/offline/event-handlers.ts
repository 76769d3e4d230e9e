import { createCachePolicy } from './cache-policy.ts';
import { install } from './install.ts';
import { createOfflineStore } from './offline-store.ts';
import type { DeploymentManifest, WorkerScope } from './types.ts';
import { createVerifiedFetch } from './verified-fetch.ts';

const networkTimeoutMs = 4000;

const isPagePath = (path: string): boolean => path.endsWith('.html') || !/\.[^/]*$/.test(path);

/**
 * Registers the service worker's event handlers.
 *
 * Pages are network-first and immutable files are cache-first. A new deployment installs alongside
 * the old one and takes over once no old page is open. Unknown pages go to the network, or get the
 * cached 404 page when offline.
 */
export function addWorkerEventHandlers(scope: WorkerScope, deployment: DeploymentManifest): void {
  const store = createOfflineStore(scope, deployment, createVerifiedFetch(scope, deployment));
  const policy = createCachePolicy(scope, deployment, store);
  const root = scope.registration.scope;

  const networkFirst = async (request: Request, name: string): Promise<Response> => {
    const pending = scope.fetch(request);
    const timeout = new Promise<undefined>((resolve) => {
      scope.setTimeout(() => resolve(undefined), networkTimeoutMs);
    });
    try {
      const response = await Promise.race([pending, timeout]);
      if (response && response.status < 500) return response;
    } catch {
      // The network is unavailable, so fall back to the cache.
    }
    return (await store.getFromCurrentCache(name)) ?? pending;
  };

  const cacheFirst = async (request: Request, name: string): Promise<Response> =>
    (await store.getFromAnyCache(name)) ?? scope.fetch(request);

  /** Answers a failed navigation with the 404 page, marked if the requested page does exist. */
  const orErrorPage = (pending: Promise<Response>, exists: boolean): Promise<Response> =>
    pending.catch(async () => {
      const page = await store.getFromCurrentCache(deployment.notFoundPage);
      if (!page) return pending;
      const { headers } = page;
      if (!exists) return new Response(page.body, { status: 404, headers });
      const html = (await page.text()).replace('<html', '<html data-not-stored');
      return new Response(html, { status: 503, headers });
    });

  scope.addEventListener('install', (event) =>
    event.waitUntil(install(scope, deployment, store, policy)),
  );
  scope.addEventListener('activate', (event) => {
    event.waitUntil(store.removeAll('older').then(() => scope.clients.claim()));
  });
  scope.addEventListener('fetch', (event) => {
    const { request } = event;
    const [url = ''] = request.url.split(/[?#]/);
    if (!/^(?:GET|HEAD)$/.test(request.method) || !url.startsWith(root)) return;
    const file = url.slice(root.length);
    const name = store.cacheKeyOf(url);
    if (file.startsWith(deployment.immutableFolder)) event.respondWith(cacheFirst(request, file));
    else if (name !== undefined) {
      const response = networkFirst(request, name);
      if (request.mode === 'navigate') {
        // Clone the response before the browser reads it. If caching fails, the next visit retries.
        const caching = response.then((page) => policy.cacheVisitedPage(name, page.clone()));
        event.waitUntil(caching.catch(() => undefined));
        event.respondWith(orErrorPage(response, true));
      } else event.respondWith(response);
    } else if (request.mode === 'navigate' && isPagePath(file)) {
      event.respondWith(orErrorPage(scope.fetch(request), false));
    }
  });
}
