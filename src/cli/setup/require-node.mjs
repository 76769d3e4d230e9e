// Stops with a message if Node is older than `engines` allows. npm only warns, and the errors that
// follow do not name the cause. It is plain JavaScript so that any Node can run it.
import { readFileSync } from 'node:fs';

const manifest = readFileSync(new URL('../../../package.json', import.meta.url), 'utf8');
const oldest = Number(/\d+/.exec(JSON.parse(manifest).engines.node)?.[0]);

if (Number.parseInt(process.versions.node, 10) < oldest) {
  console.error(
    `This project needs Node.js ${oldest} or later, but ${process.execPath} is ${process.versions.node}. ` +
      'Install it from https://nodejs.org, delete node_modules if it exists, and run the command again.',
  );
  process.exit(1);
}
