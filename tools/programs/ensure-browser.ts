import { existsSync, readFileSync } from 'node:fs';
import { runProgram, runTool } from '../../src/cli/tools/run-tool.ts';
import { findProgram } from './find-program.ts';
import { PROGRAMS } from './required-programs.ts';

/** A minimal system has none of the site's interface fonts. The label tests also use DejaVu Sans. */
const DEBIAN_PACKAGES = [PROGRAMS.chromium.package, 'fonts-liberation', 'fonts-dejavu-core'];

const isRootOnDebian = (): boolean =>
  process.getuid?.() === 0 &&
  existsSync('/etc/os-release') &&
  /^ID=debian$/m.test(readFileSync('/etc/os-release', 'utf8'));

/** Installs Debian's headless shell, but only as root, as in a CI container. */
async function installFromDebian(): Promise<void> {
  if (!isRootOnDebian()) return;
  console.log(`Installing ${DEBIAN_PACKAGES.join(', ')} (apt-get install) …`);
  const environment = { DEBIAN_FRONTEND: 'noninteractive' };
  const install = ['install', '-y', '--no-install-recommends', ...DEBIAN_PACKAGES];
  await runProgram('apt-get', ['update'], { environment });
  const { code, output } = await runProgram('apt-get', install, { environment });
  if (code !== 0) console.log(`${output}\napt-get failed; see its output above.`);
}

/** Downloads Playwright's Chromium to the user's cache folder, which needs no special rights. */
async function downloadChromium(): Promise<void> {
  console.log('No browser was found. Downloading Chromium (playwright install) …');
  const { code, output } = await runTool('playwright', ['install', '--no-shell', 'chromium']);
  if (code !== 0) console.log(`${output}\nThe download failed; see the messages above.`);
}

/**
 * Returns the path of Chromium, Chrome or Edge. If there is none, tries each installer in turn.
 * @throws if there is still none, with a message that says how to provide one
 */
export async function ensureBrowser(
  installers: readonly (() => Promise<void>)[] = [installFromDebian, downloadChromium],
): Promise<string> {
  let browser = findProgram('chromium');
  for (const install of installers) {
    if (browser.type === 'found' || process.env[PROGRAMS.chromium.pathVariable]) break;
    await install();
    browser = findProgram('chromium');
  }
  if (browser.type === 'none') throw new Error(browser.reason);
  return browser.path;
}
