import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { FIXTURE_SITE_FOLDER } from '../../support/fixtures.ts';
import { test as base } from '../../support/test.ts';
import { startServer, type RunningServer, type HostingSetup } from './serve.ts';

export type { HostingSetup };
export { expect } from '../../support/test.ts';

/** A copy of the built site on a server of its own. */
export interface HostedSite {
  /** The site's URL, with a trailing slash. */
  readonly address: string;
  /** The folder that holds the copy. Tests can edit it while it is being served. */
  readonly folder: string;
  /** Stops the server before the test ends. */
  readonly stop: () => Promise<void>;
}

interface Fixtures {
  setup: HostingSetup;
  builtFolder: string;
  site: HostedSite;
}

/**
 * Extends `test` to serve a copy of `builtFolder` with service workers enabled. The `setup` option
 * selects the web server and base path.
 */
export const test = base.extend<Fixtures>({
  setup: [{ server: 'ours', path: '/' }, { option: true }],
  builtFolder: FIXTURE_SITE_FOLDER,
  serviceWorkers: 'allow',
  site: async ({ setup, builtFolder }, use) => {
    const root = mkdtempSync(join(tmpdir(), 'site-'));
    const folder = join(root, 'served', setup.path);
    mkdirSync(folder, { recursive: true });
    cpSync(builtFolder, folder, { recursive: true });
    let running: RunningServer | undefined;
    try {
      running = await startServer(setup, join(root, 'served'), root);
      const { origin, stop } = running;
      await use({ address: origin + setup.path, folder, stop });
    } finally {
      await running?.stop();
      rmSync(root, { recursive: true, force: true });
    }
  },
  baseURL: async ({ site }, use) => use(site.address),
});

/** Edits a file in a copy of the site. Throws if the edit changes nothing. */
export function editSiteFile(folder: string, path: string, edit: (text: string) => string): void {
  const file = join(folder, path);
  const before = readFileSync(file, 'utf8');
  const after = edit(before);
  if (after === before) throw new Error(`the edit did not change ${path}`);
  writeFileSync(file, after);
}
