// The installer and the docs must accept only Node versions that every dependency supports.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { expect, test } from 'vitest';
import packageJson from '../../package.json' with { type: 'json' };
import {
  canProvideNode,
  isSupportedNodeVersion,
  SUPPORTED_NODE_VERSIONS,
} from '../../src/cli/setup/node.mjs';

const require = createRequire(import.meta.url);
const { satisfies } = require('semver') as {
  satisfies: (version: string, range: string) => boolean;
};
const { packages } = JSON.parse(readFileSync('package-lock.json', 'utf8')) as {
  packages: Record<string, { engines?: { node?: string }; optional?: boolean; cpu?: string[] }>;
};
// npm skips an optional package that does not support the running version.
const ranges = Object.values(packages).flatMap(({ engines, optional }) =>
  optional ? [] : (engines?.node ?? []),
);

test.each([20, 21, 22, 23, 24, 25, 26, 27, 28])(
  'the installer agrees with the lockfile about Node %i',
  (major) => {
    const versions = Array.from({ length: 30 }, (_, minor) => `v${major}.${minor}.0`);
    expect(versions.filter(isSupportedNodeVersion)).toEqual(
      versions.filter((version) =>
        [...new Set(ranges)].every((range) => satisfies(version, range)),
      ),
    );
  },
);

const candidates = [20, 21, 22, 23, 24, 25, 26].flatMap((major) =>
  Array.from({ length: 30 }, (_, minor) => `v${major}.${minor}.0`),
);
const inEngines = candidates.filter((version) => satisfies(version, packageJson.engines.node));

test('the installer starts with the versions that package.json names, if it can download Node', () => {
  const startsOn = (platform: string) =>
    candidates.filter((version) =>
      canProvideNode(version, { platform, arch: 'x64', env: { PATH: '' } }),
    );
  expect(startsOn('linux')).toEqual(inEngines);
  expect(startsOn('win32')).toEqual(candidates.filter(isSupportedNodeVersion));
});

test('npm installs every 64-bit native binding under the versions that package.json names', () => {
  const skipped = Object.entries(packages).filter(
    ([, { cpu, engines }]) =>
      cpu?.some((name) => name.endsWith('64')) &&
      !inEngines.every((version) => satisfies(version, engines?.node ?? '*')),
  );
  expect(skipped.map(([path]) => path)).toEqual([]);
});

test('the manual lists the same versions as the installer', () => {
  expect(readFileSync('docs/architecture.md', 'utf8')).toContain(SUPPORTED_NODE_VERSIONS);
});
