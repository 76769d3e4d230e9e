// npm runs this script after `npm ci` or `npm install` in the project folder, and when it packages
// the project for `npm pack` or an install from a git URL.
import { spawnSync } from 'node:child_process';
import { installAndRunScript, projectRoot } from './setup/bootstrap.mjs';
import { ensureNode, unsupportedNodeMessage } from './setup/node.mjs';

// npm sets npm_package_resolved only when it is building a package.
if (process.env['npm_package_resolved'] !== undefined) {
  installAndRunScript('src/cli/package/main.ts', []);
} else {
  // The packages were installed correctly, so neither of these steps can fail the installation.
  const node = ensureNode(projectRoot);
  if (node === undefined) console.warn(unsupportedNodeMessage());
  else spawnSync(node, ['src/cli/write-editor-files.ts'], { cwd: projectRoot, stdio: 'inherit' });
}
