import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { ensureBrowser } from '../../tools/programs/ensure-browser.ts';
import { PROGRAMS } from '../../tools/programs/required-programs.ts';
import { addStubCommand } from './support/stub-command.ts';

let folder = '';

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'browsers-'));
  vi.stubEnv('PATH', folder);
  vi.stubEnv('CHROMIUM_PATH', '');
  vi.spyOn(PROGRAMS.chromium, 'fallbackPaths', 'get').mockReturnValue([]);
});

afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
  rmSync(folder, { recursive: true });
});

const failingInstaller = () => vi.fn<() => Promise<void>>().mockResolvedValue();

test.each(['chromium', 'google-chrome', 'microsoft-edge'])(
  'an installed %s is used',
  async (name) => {
    const path = addStubCommand(folder, name);
    const install = failingInstaller();
    expect(await ensureBrowser([install])).toBe(path);
    expect(install).not.toHaveBeenCalled();
  },
);

test('without a browser, the installers are tried until one succeeds', async () => {
  const last = failingInstaller();
  const browser = await ensureBrowser([
    failingInstaller(),
    async () => void addStubCommand(folder, 'chromium'),
    last,
  ]);
  expect(browser).toContain(join(folder, 'chromium'));
  expect(last).not.toHaveBeenCalled();
});

test('if every installer fails, the message says how to provide a browser', async () => {
  await expect(ensureBrowser([failingInstaller()])).rejects.toThrow('CHROMIUM_PATH');
});

test('a wrong CHROMIUM_PATH is reported without installing a browser', async () => {
  vi.stubEnv('CHROMIUM_PATH', join(folder, 'missing'));
  const install = failingInstaller();
  await expect(ensureBrowser([install])).rejects.toThrow('missing');
  expect(install).not.toHaveBeenCalled();
});
