// Serves a folder (dist by default) for the browser tests.
// Usage: node tools/serve-folder.ts PORT [FOLDER]
import { join, resolve } from 'node:path';
import { startStaticServer } from '../src/cli/serve/static-server.ts';
import { projectRoot } from '../src/cli/tools/run-tool.ts';

const port = Number(process.argv[2]);
if (!Number.isInteger(port) || port < 1 || port > 65535) {
  console.error('serve: the port must be a number from 1 to 65535.');
  process.exit(2);
}
const folder = resolve(process.argv[3] ?? join(projectRoot, 'dist'));
console.log(await startStaticServer({ folder, host: '127.0.0.1', port, attempts: 1 }));
