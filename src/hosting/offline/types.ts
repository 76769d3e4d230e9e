/** The parts of `ServiceWorkerGlobalScope` that the worker uses. TypeScript's DOM types lack it. */
export interface WorkerScope {
  readonly registration: { readonly scope: string };
  readonly clients: {
    claim(): Promise<void>;
    matchAll(options: {
      readonly includeUncontrolled: boolean;
    }): Promise<readonly { readonly url: string }[]>;
  };
  /** Reports data saver mode, in browsers that support `connection`. */
  readonly navigator: { readonly connection?: { readonly saveData: boolean } };
  readonly caches: CacheStorage;
  readonly fetch: typeof fetch;
  readonly setTimeout: (action: () => void, milliseconds: number) => unknown;
  readonly Date: { now(): number };
  addEventListener(
    type: 'install' | 'activate',
    listener: (event: { waitUntil(work: Promise<unknown>): void }) => void,
  ): void;
  addEventListener(
    type: 'fetch',
    listener: (event: {
      readonly request: Request;
      respondWith(response: Promise<Response>): void;
      waitUntil(work: Promise<unknown>): void;
    }) => void,
  ): void;
}

/** A manifest of the pages and files in one deployment. */
export interface DeploymentManifest {
  /** A hash of the deployment, which changes whenever any file does. */
  readonly version: string;
  /**
   * Maps page paths (no leading slash) to the revision that is embedded in each page. The response
   * is not hashed, because hosts may inject markup into pages.
   */
  readonly pages: Readonly<Record<string, string>>;
  /** Maps the paths of all other files to their SHA-256 hashes. */
  readonly files: Readonly<Record<string, string>>;
  /** The size in bytes of each page and file that counts towards the cache limit. */
  readonly sizes: Readonly<Record<string, number>>;
  /** Maps each page that is never prefetched to the code that is stored with it. */
  readonly onDemandPages: Readonly<Record<string, readonly string[]>>;
  /** The pages that are cached first and evicted last. */
  readonly priorityPages: readonly string[];
  /** The maximum total size in bytes of the cached entries listed in `sizes`. */
  readonly cacheLimitBytes: number;
  /** The path of the 404 page. */
  readonly notFoundPage: string;
  /** The folder of immutable files with hashed names, such as `assets/`. */
  readonly immutableFolder: string;
}
