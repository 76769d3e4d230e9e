import type { VerifiedFetch } from './verified-fetch.ts';
import type { DeploymentManifest, WorkerScope } from './types.ts';

/** Selects this deployment's cache or the caches of the site's other deployments. */
type CacheGeneration = 'own' | 'older';

/** The cached pages and files, keyed by their paths from the site root. */
export interface OfflineStore {
  /** Returns the cache key for a URL, or undefined if the URL is not part of this deployment. */
  cacheKeyOf(url: string): string | undefined;
  /**
   * Caches a page or file. Uses the given response if there is one, then an unchanged copy from an
   * older cache, then the network. Skips a page that the host redirects elsewhere. A page's own
   * code is cached first.
   */
  put(name: string, response?: Response): Promise<void>;
  /** Returns the copy in this deployment's cache. */
  getFromCurrentCache(name: string): Promise<Response | undefined>;
  /** Returns a copy from any deployment's cache. Use it only for immutable files. */
  getFromAnyCache(name: string): Promise<Response | undefined>;
  /** Returns the cached paths, oldest first. */
  cachedPaths(generation: CacheGeneration): Promise<string[]>;
  /** Removes an entry from this deployment's cache. */
  remove(name: string): Promise<void>;
  removeAll(generation: CacheGeneration): Promise<void>;
}

function findCacheKey(
  { pages, files }: DeploymentManifest,
  root: string,
  url: string,
): string | undefined {
  const [bareUrl = ''] = url.split(/[?#]/);
  return [bareUrl, `${bareUrl}/`, bareUrl.replace(/\/index\.html$/, '/')]
    .filter((candidate) => candidate.startsWith(root))
    .map((candidate) => candidate.slice(root.length))
    .find((name) => Object.hasOwn(pages, name) || Object.hasOwn(files, name));
}

/**
 * Stores each deployment in its own cache, so that old pages are never mixed with new files. Error
 * responses are never cached.
 */
export function createOfflineStore(
  scope: WorkerScope,
  deployment: DeploymentManifest,
  verifiedFetch: VerifiedFetch,
): OfflineStore {
  const { pages, onDemandPages, immutableFolder } = deployment;
  const root = scope.registration.scope;
  // Include the site root in the cache name, because several sites may share one origin.
  const prefix = `pull-the-plug ${root} `;
  const currentCacheName = prefix + deployment.version;

  const isOlderCache = (key: string): boolean => key.startsWith(prefix) && key !== currentCacheName;
  const cacheNamesOf = async (generation: CacheGeneration): Promise<string[]> =>
    generation === 'own' ? [currentCacheName] : (await scope.caches.keys()).filter(isOlderCache);

  const cacheKeyOf = (url: string): string | undefined => findCacheKey(deployment, root, url);

  const findInCaches = async (
    cacheNames: readonly string[],
    name: string,
  ): Promise<Response | undefined> => {
    for (const cacheName of cacheNames) {
      const found = await (await scope.caches.open(cacheName)).match(root + name);
      if (found) return found;
    }
    return undefined;
  };

  const getFromCurrentCache = async (name: string): Promise<Response | undefined> =>
    findInCaches([currentCacheName], name);

  const getFromAnyCache = async (name: string): Promise<Response | undefined> =>
    findInCaches([currentCacheName, ...(await cacheNamesOf('older'))], name);

  const unchangedCopy = async (name: string): Promise<Response | undefined> => {
    const copy = await getFromAnyCache(name);
    const revision = pages[name];
    if (!copy || name.startsWith(immutableFolder)) return copy;
    return revision && (await copy.clone().text()).includes(revision) ? copy : undefined;
  };

  const putOne = async (name: string, given?: Response): Promise<void> => {
    const response = given ?? (await unchangedCopy(name)) ?? (await verifiedFetch(name));
    if (response) await (await scope.caches.open(currentCacheName)).put(root + name, response);
  };

  return {
    cacheKeyOf,
    getFromCurrentCache,
    getFromAnyCache,
    async put(name, response) {
      for (const file of onDemandPages[name] ?? []) {
        if (!(await getFromCurrentCache(file))) await putOne(file);
      }
      await putOne(name, response);
    },
    async cachedPaths(generation) {
      const cacheNames = await cacheNamesOf(generation);
      const caches = await Promise.all(cacheNames.map((key) => scope.caches.open(key)));
      const requests = (await Promise.all(caches.map((cache) => cache.keys()))).flat();
      return requests.flatMap(({ url }) => cacheKeyOf(url) ?? []);
    },
    async remove(name) {
      await (await scope.caches.open(currentCacheName)).delete(root + name);
    },
    async removeAll(generation) {
      await Promise.all((await cacheNamesOf(generation)).map((key) => scope.caches.delete(key)));
    },
  };
}
