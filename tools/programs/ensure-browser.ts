import { runTool } from '../../src/cli/tools/run-tool.ts';
import {
  findProgram,
  installPrograms,
  needsInstalling,
  type ProgramLookup,
} from './find-program.ts';

/** Downloads Playwright's Chromium to the user's cache folder, which needs no special rights. */
async function downloadChromium(): Promise<void> {
  console.log('No browser was found. Downloading Chromium (playwright install) …');
  const { code, output } = await runTool('playwright', ['install', '--no-shell', 'chromium']);
  if (code !== 0) console.log(`${output}\nThe download failed; see the messages above.`);
}

const INSTALLERS = [() => installPrograms('chromium'), downloadChromium];

/** Finds Chromium, Chrome or Edge. If there is none, tries each installer until one succeeds. */
export async function ensureBrowser(
  installers: readonly (() => Promise<void>)[] = INSTALLERS,
): Promise<ProgramLookup> {
  let browser = findProgram('chromium');
  for (const install of installers) {
    if (browser.type === 'found' || !needsInstalling('chromium')) break;
    await install();
    browser = findProgram('chromium');
  }
  return browser;
}
