// npm runs this script after `npm ci` or `npm install` in the project folder, and when it packages
// the project for `npm pack` or an install from a git URL.
import './setup/require-node.mjs';
import { spawnSync } from 'node:child_process';

// npm sets npm_package_resolved only when it is building a package.
if (process.env['npm_package_resolved'] === undefined) {
  // The editor's files are optional, so a failure here does not fail the installation.
  spawnSync(process.execPath, ['src/cli/write-editor-files.ts'], { stdio: 'inherit' });
} else {
  // `npm pack` installs nothing itself.
  await import('./setup/main.mjs');
  await import('./package/main.ts');
}
