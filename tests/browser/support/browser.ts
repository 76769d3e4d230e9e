import { ensureBrowser } from '../../../tools/programs/ensure-browser.ts';

/** Playwright's global set-up. It finds or installs a browser for the workers, which start later. */
export default async function provideBrowser(): Promise<void> {
  process.env['CHROMIUM_PATH'] = await ensureBrowser();
}
