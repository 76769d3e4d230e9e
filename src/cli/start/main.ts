// Builds and serves the site. start.mjs runs this file with the project's Node version.
import { join } from 'node:path';
import type { BuildProgress } from '#hosting';
import { startStaticServer } from '../serve/static-server.ts';
import { buildIfChanged, REUSE_MESSAGE } from '../tools/build-if-changed.ts';
import { exitWithParent } from '../tools/exit-with-parent.ts';
import { projectRoot, runTool } from '../tools/run-tool.ts';
import { printBuildSteps } from './build-steps.ts';
import { parseStartOptions } from './options.mjs';

const PORTS_TO_TRY = 100;

async function start(): Promise<void> {
  exitWithParent();
  process.on('SIGINT', () => process.exit(0));
  process.on('SIGTERM', () => process.exit(0));

  const options = parseStartOptions(process.argv.slice(2));
  if (options.type !== 'serve')
    throw new Error('Internal error: the options should already have been validated.');

  const buildResult = await buildIfChanged(() => {
    console.log('Building the site:');
    const print = printBuildSteps(process.stdout);
    return runTool('astro', ['build'], { onMessage: (message) => print(message as BuildProgress) });
  });
  if (buildResult.isReused) console.log(REUSE_MESSAGE);
  if (buildResult.code !== 0) {
    console.error(
      `${buildResult.output}\nThe site could not be built. Fix the errors above and try again.`,
    );
    process.exit(1);
  }
  for (const line of buildResult.output.split('\n'))
    if (line.includes('[WARN]')) console.warn(line);
  const { host, port } = options;
  const url = await startStaticServer({
    folder: join(projectRoot, 'dist'),
    host,
    port,
    attempts: PORTS_TO_TRY,
  });
  console.log(`Pull the Plug is running at ${url} (press Ctrl+C to stop).`);
}

try {
  await start();
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exit(1);
}
