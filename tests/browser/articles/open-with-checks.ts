import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { addChecks } from '../support/add-checks.ts';
import type * as checks from './in-page/index.ts';

declare global {
  interface Window {
    sweep: typeof checks;
  }
}

/** Opens a page, and gives it the exports of `in-page/index.ts` as `window.sweep`. */
export async function openWithChecks(page: Page, path: string): Promise<void> {
  await addChecks(page, 'sweep', join(import.meta.dirname, 'in-page/index.ts'));
  await page.goto(path);
}
