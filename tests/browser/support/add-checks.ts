// Some checks run inside the page, because a call from Playwright for each state would take far longer.
import type { Page } from '@playwright/test';
import { build } from 'rolldown';

const bundles = new Map<string, string>();

/** Bundles a module, and gives its exports to the pages that open from now on, as `window[name]`. */
export async function addChecks(
  page: Page,
  name: keyof Window & string,
  input: string,
): Promise<void> {
  if (!bundles.has(input)) {
    const { output } = await build({ input, output: { format: 'iife', name }, write: false });
    bundles.set(input, output[0].code);
  }
  await page.addInitScript(`${bundles.get(input)};window.${name} = ${name};`);
}
