// npm runs this script after `npm ci` or `npm install` in the project folder, and when it packages
// the project for `npm pack` or an install from a git URL.
import { spawnSync } from 'node:child_process';
import { canProvideNode, ensureNode, unsupportedNodeMessage } from './setup/node.mjs';

// npm sets npm_package_resolved only when it is building a package.
const isPackaging = process.env['npm_package_resolved'] !== undefined;
// `npm pack` installs nothing itself.
if (isPackaging) await import('./setup/main.mjs');

const node = canProvideNode(process.version) ? ensureNode(process.cwd()) : undefined;
if (node === undefined) console.warn(unsupportedNodeMessage());
else if (isPackaging)
  process.exitCode = spawnSync(node, ['src/cli/package/main.ts'], { stdio: 'inherit' }).status ?? 1;
else spawnSync(node, ['src/cli/write-editor-files.ts'], { stdio: 'inherit' });
