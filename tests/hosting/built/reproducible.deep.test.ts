import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { RECORD_FILE } from '../../../src/hosting/published-files.mjs';
import { readSiteFiles } from '../../../src/hosting/site-files.ts';
import { dist } from '../support/dist.ts';

const projectRoot = fileURLToPath(new URL('../../../', import.meta.url));
const secondBuildFolder = mkdtempSync(join(tmpdir(), 'second-build-'));

afterAll(() => rmSync(secondBuildFolder, { recursive: true }));

test('a second build in another time zone and without a cache is byte-identical', () => {
  const buildArgs = ['src/cli/astro.mjs', 'build', '--force', '--outDir', secondBuildFolder];
  const { status, stdout, stderr } = spawnSync(process.execPath, buildArgs, {
    cwd: projectRoot,
    encoding: 'utf8',
    env: { ...process.env, TZ: 'Pacific/Auckland', LC_ALL: 'C', NODE_ENV: 'production' },
  });
  expect(status, stdout + stderr).toBe(0);
  const firstFiles = readSiteFiles(dist);
  const secondFiles = readSiteFiles(secondBuildFolder);
  expect(secondFiles.map(({ path }) => path)).toEqual(firstFiles.map(({ path }) => path));
  // Outside `dist`, the record also identifies the project folder.
  const different = secondFiles.filter(
    ({ path, bytes }, index) => path !== RECORD_FILE && !firstFiles[index]?.bytes.equals(bytes),
  );
  expect(different.map(({ path }) => path)).toEqual([]);
}, 300_000);
