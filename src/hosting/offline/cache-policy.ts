import type { OfflineStore } from './offline-store.ts';
import type { DeploymentManifest, WorkerScope } from './types.ts';

/** Decides which pages and files to cache. */
export interface CachePolicy {
  /**
   * Fills a new cache with the files that all pages share, the open pages, the priority pages and
   * the entries of the previous cache. Throws on failure.
   */
  precache(): Promise<void>;
  /** Caches a page that the reader has just opened, and the pages and files that it links to. */
  cacheVisitedPage(page: string, response: Response): Promise<void>;
}

/** Returns the pages and files that a cached page refers to. */
async function cachedPageReferences(
  store: OfflineStore,
  root: string,
  page: string,
): Promise<string[]> {
  const html = (await (await store.getFromCurrentCache(page))?.text()) ?? '';
  // Every URL within the site is relative and starts with "./" or "../".
  const urls = html.match(/\.{1,2}\/[^\s"',#?]*/g) ?? [];
  return urls.flatMap((url) => store.cacheKeyOf(new URL(url, root + page).href) ?? []);
}

function freeSpaceAfter(
  { sizes, cacheLimitBytes }: DeploymentManifest,
  names: readonly string[],
): number {
  return names.reduce((freeSpace, name) => freeSpace - (sizes[name] ?? 0), cacheLimitBytes);
}

function sharedFilesOf({ pages, files, sizes, onDemandPages }: DeploymentManifest): string[] {
  const onDemandCode = new Set(Object.values(onDemandPages).flat());
  return Object.keys({ ...pages, ...files }).filter(
    (name) => !sizes[name] && !onDemandCode.has(name),
  );
}

function inEvictionOrder(
  { priorityPages }: DeploymentManifest,
  oldestFirst: readonly string[],
): string[] {
  const hasPriority = (name: string): boolean => priorityPages.includes(name);
  return [...oldestFirst.filter((name) => !hasPriority(name)), ...oldestFirst.filter(hasPriority)];
}

/**
 * Caches visited pages and, while there is space, their links. When the cache is full, the oldest
 * entries are evicted to make space for a visited page. Priority pages are evicted last.
 */
export function createCachePolicy(
  scope: WorkerScope,
  deployment: DeploymentManifest,
  store: OfflineStore,
): CachePolicy {
  const { pages, files, sizes, priorityPages, onDemandPages } = deployment;
  const root = scope.registration.scope;

  /** @returns the paths of the pages and files that were added to the cache */
  const cacheIfSpaceAllows = async (wanted: readonly string[], isNewestFirst = false) => {
    const alreadyCached = await store.cachedPaths('own');
    const added: string[] = [];
    for (const name of wanted) {
      const cached = [...alreadyCached, ...added];
      if (!cached.includes(name) && freeSpaceAfter(deployment, [...cached, name]) >= 0)
        added.push(name);
    }
    // Entries are evicted in the order in which they were added, so the oldest must go in first.
    for (const name of isNewestFirst ? added.reverse() : added) await store.put(name);
    return added;
  };

  const evictOldest = async (page: string): Promise<void> => {
    const cached = await store.cachedPaths('own');
    let freeSpace = freeSpaceAfter(deployment, cached);
    for (const name of inEvictionOrder(deployment, cached)) {
      const size = sizes[name] ?? 0;
      if (freeSpace >= 0) return;
      if (size === 0 || name === page) continue;
      await store.remove(name);
      freeSpace += size;
    }
  };

  const prefetch = async (wanted: readonly string[]): Promise<void> => {
    const added = await cacheIfSpaceAllows(wanted.filter((name) => !onDemandPages[name]));
    for (const linkedPage of added.filter((name) => pages[name])) {
      const references = await cachedPageReferences(store, root, linkedPage);
      await cacheIfSpaceAllows(references.filter((name) => files[name]));
    }
  };

  const prefetchLinks = async (page: string): Promise<void> =>
    prefetch(await cachedPageReferences(store, root, page));

  return {
    async precache() {
      const windows = await scope.clients.matchAll({ includeUncontrolled: true });
      const openPages = windows.flatMap(({ url }) => store.cacheKeyOf(url) ?? []);
      const results = await Promise.allSettled(
        [...sharedFilesOf(deployment), ...openPages].map((name) => store.put(name)),
      );
      const failed = results.find((result) => result.status === 'rejected');
      if (failed) throw failed.reason;
      await prefetch(priorityPages);
      await cacheIfSpaceAllows((await store.cachedPaths('older')).reverse(), true);
      for (const page of openPages) await prefetchLinks(page);
    },
    async cacheVisitedPage(page, response) {
      const html = await response.text();
      const revision = pages[page];
      // A page from another deployment may need files that are not cached.
      if (!revision || !html.includes(revision)) return;
      await store.put(page, new Response(html, { headers: response.headers }));
      await evictOldest(page);
      if (!scope.navigator.connection?.saveData) await prefetchLinks(page);
    },
  };
}
