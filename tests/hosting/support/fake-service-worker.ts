import type { WorkerScope } from '../../../src/hosting/offline/types.ts';
import { addWorkerEventHandlers } from '../../../src/hosting/offline/event-handlers.ts';

const ROOT = 'https://host/site/';

/** A fake of the parts of the Cache API that the service worker uses. */
class FakeCaches {
  readonly #caches = new Map<string, Map<string, Response>>();

  keys(): Promise<string[]> {
    return Promise.resolve([...this.#caches.keys()].sort());
  }

  match(requestUrl: string, { cacheName }: { cacheName: string }): Promise<Response | undefined> {
    return Promise.resolve(this.#caches.get(cacheName)?.get(requestUrl)?.clone());
  }

  delete(name: string): Promise<boolean> {
    return Promise.resolve(this.#caches.delete(name));
  }

  open(name: string): Promise<object> {
    const entries = this.#caches.get(name) ?? new Map<string, Response>();
    this.#caches.set(name, entries);
    return Promise.resolve({
      match: (requestUrl: string) => Promise.resolve(entries.get(requestUrl)?.clone()),
      put: (requestUrl: string, response: Response) => {
        entries.delete(requestUrl);
        entries.set(requestUrl, response);
        return Promise.resolve();
      },
      keys: () => Promise.resolve([...entries.keys()].map((url) => ({ url }))),
      delete: (requestUrl: string) => Promise.resolve(entries.delete(requestUrl)),
    });
  }
}

/** Runs the service worker at https://host/site/ with a fake network, caches and clock. */
export class FakeWorker {
  readonly caches: FakeCaches;
  /** The URLs that the worker fetched, with the options of each request. */
  readonly requests = new Map<string, RequestInit | undefined>();
  network: (requestUrl: string) => Promise<Response>;
  /** The current time in milliseconds. */
  now = 0;
  /** The path of the open page, from the site root. */
  openPath = '';
  savesData = false;
  readonly #listeners = new Map<string, (event: object) => void>();
  #timers: (() => void)[] = [];
  #backgroundWork: Promise<unknown> = Promise.resolve();

  constructor(
    version: string,
    files: Readonly<Record<string, string>>,
    caches: FakeCaches = new FakeCaches(),
    limit = 1000,
    priorityPages: readonly string[] = [],
    onDemandPages: Readonly<Record<string, readonly string[]>> = {},
  ) {
    this.caches = caches;
    this.network = (requestUrl) =>
      Promise.resolve(new Response(files[requestUrl.slice(ROOT.length)] ?? 'unknown'));
    const scope = {
      registration: { scope: ROOT },
      clients: {
        claim: () => Promise.resolve(),
        matchAll: () => Promise.resolve([{ url: ROOT + this.openPath }]),
      },
      navigator: {
        connection: Object.defineProperty({}, 'saveData', { get: () => this.savesData }),
      },
      caches,
      fetch: (target: string | Request, options?: RequestInit) => {
        const requestUrl = typeof target === 'string' ? target : target.url;
        this.requests.set(requestUrl, options);
        return this.network(requestUrl);
      },
      Date: { now: () => this.now },
      setTimeout: (action: () => void) => this.#timers.push(action),
      addEventListener: (type: string, listener: (event: object) => void) =>
        this.#listeners.set(type, listener),
    } as unknown as WorkerScope;
    // Each page's text is used as its revision, which works because the fake network checks no
    // hashes.
    const isPage = ([name]: [string, string]): boolean => /(?:^|\/)$|\.html$/.test(name);
    const entries = Object.entries(files);
    const countsTowardsLimit = ([name]: [string, string]): boolean => !/^404|\.js$/.test(name);
    const deployment = {
      version,
      pages: Object.fromEntries(entries.filter(isPage)),
      files: Object.fromEntries(entries.filter((entry) => !isPage(entry))),
      sizes: Object.fromEntries(
        entries.filter(countsTowardsLimit).map(([name, text]) => [name, text.length]),
      ),
      priorityPages,
      onDemandPages,
      cacheLimitBytes: limit,
      notFoundPage: '404.html',
      immutableFolder: 'assets/',
    };
    addWorkerEventHandlers(scope, deployment);
  }

  install(): Promise<unknown> {
    return this.#dispatchLifecycleEvent('install');
  }

  activate(): Promise<unknown> {
    return this.#dispatchLifecycleEvent('activate');
  }

  /** True if the worker handles the request itself. */
  handles(requestUrl: string, method = 'GET'): boolean {
    return this.#dispatchFetch(requestUrl, method) !== undefined;
  }

  /** Returns the worker's response body for a path from the site root. */
  async get(path: string): Promise<string | undefined> {
    return (await this.#dispatchFetch(ROOT + path, 'GET'))?.text();
  }

  /** Navigates to a page and returns `status: body`, or undefined if it is not handled. */
  async open(path: string): Promise<string | undefined> {
    const response = await this.#dispatchFetch(ROOT + path, 'GET', 'navigate');
    const text = response && `${response.status}: ${await response.text()}`;
    await this.#backgroundWork;
    return text;
  }

  /** Returns the cached paths. */
  async cachedPaths(): Promise<string[]> {
    const [cacheName = ''] = (await this.caches.keys()).filter((key) => !key.endsWith(' failed'));
    const cache = (await this.caches.open(cacheName)) as Cache;
    return (await cache.keys()).map(({ url }) => url.slice(ROOT.length)).sort();
  }

  /** Fires all pending timers. */
  runTimers(): void {
    for (const action of this.#timers.splice(0)) action();
  }

  #dispatchLifecycleEvent(type: string): Promise<unknown> {
    let work: Promise<unknown> = Promise.resolve();
    this.#listeners.get(type)?.({ waitUntil: (promise: Promise<unknown>) => (work = promise) });
    return work;
  }

  #dispatchFetch(
    requestUrl: string,
    method: string,
    mode = 'no-cors',
  ): Promise<Response> | undefined {
    let response: Promise<Response> | undefined;
    this.#listeners.get('fetch')?.({
      // Only a browser can create a real navigation request, so use a plain object.
      request: { url: requestUrl, method, mode },
      respondWith: (promise: Promise<Response>) => (response = promise),
      waitUntil: (promise: Promise<unknown>) => (this.#backgroundWork = promise),
    });
    // Avoid an unhandled rejection when the caller does not await the response.
    response?.catch(() => undefined);
    return response;
  }
}
