// npm runs this script after `npm ci` or `npm install` in the project folder, and when it packages
// the project for `npm pack` or an install from a git URL.
import { spawnSync } from 'node:child_process';
import { ensureNode, unsupportedNodeMessage } from './setup/node.mjs';

const node = ensureNode(process.cwd());
if (node === undefined) console.warn(unsupportedNodeMessage());
// npm sets npm_package_resolved only when it is building a package.
if (process.env['npm_package_resolved'] !== undefined)
  process.exitCode = node
    ? (spawnSync(node, ['src/cli/package/main.ts'], { stdio: 'inherit' }).status ?? 1)
    : 1;
else if (node) spawnSync(node, ['src/cli/write-editor-files.ts'], { stdio: 'inherit' });
