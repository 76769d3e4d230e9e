// Builds the site and the library for the npm package. prepare.mjs runs this file.
import { join } from 'node:path';
import { projectRoot, runTool } from '../tools/run-tool.ts';
import { buildFrame } from './build-frame.ts';
import { buildLibrary } from './build-library.ts';
import { withholdScenarios } from './withhold-scenarios.ts';

const siteBuild = await runTool('astro', ['build']);
if (siteBuild.code === 0) {
  withholdScenarios({ root: projectRoot });
  await buildLibrary();
  buildFrame(join(projectRoot, 'dist'), join(projectRoot, 'lib'));
} else {
  console.error(
    `${siteBuild.output}\nThe site could not be built. Fix the errors above and try again.`,
  );
  process.exitCode = 1;
}
