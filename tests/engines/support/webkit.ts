import { spawnSync } from 'node:child_process';
import { existsSync, globSync } from 'node:fs';

/** Returns the WebKitGTK browser's path, or undefined without webkit2gtk-driver and xvfb. */
export function findWebKit(): string | undefined {
  const hasXvfb = spawnSync('xvfb-run', ['--help']).status === 0;
  return hasXvfb
    ? globSync('/usr/lib/*/webkit2gtk-4.*/MiniBrowser').find((path) => existsSync(path))
    : undefined;
}
