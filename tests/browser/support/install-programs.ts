import { ensureBrowser } from '../../../tools/programs/ensure-browser.ts';
import { installPrograms } from '../../../tools/programs/find-program.ts';

/** Playwright's global set-up. The workers start later, and so find what it installs. */
export default async function installTestPrograms(): Promise<void> {
  const browser = await ensureBrowser();
  if (browser.type === 'none') throw new Error(browser.reason);
  if (!process.argv.includes('--grep=@quick')) await installPrograms('apache', 'nginx', 'python');
}
