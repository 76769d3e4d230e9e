import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

it('package.json has the version of the latest release in the changelog', () => {
  const [, latestRelease] =
    /^## (\d+\.\d+\.\d+) /m.exec(readFileSync('CHANGELOG.md', 'utf8')) ?? [];
  expect(JSON.parse(readFileSync('package.json', 'utf8'))).toMatchObject({
    version: latestRelease,
  });
});
