// Runs Astro with telemetry disabled on any operating system, for npm run dev, build and so on.
import './setup/require-node.mjs';
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

process.env['ASTRO_TELEMETRY_DISABLED'] = '1';
const script = new URL('../../node_modules/astro/bin/astro.mjs', import.meta.url);
if (!existsSync(script)) {
  console.error('The dependencies are not installed. Run "npm install" first.');
  process.exit(1);
}
process.argv[1] = fileURLToPath(script);
await import(script.href);
