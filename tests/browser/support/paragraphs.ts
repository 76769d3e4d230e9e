// Finds an article's paragraphs by the IDs in their markup, so that rewording them breaks no test.
import type { Locator, Page } from '@playwright/test';

const paragraphWith = (page: Page, selector: string): Locator =>
  page.locator(`.prose p:not(figure p):has(${selector})`);

/** The paragraph whose `<Do>` or `<Fault>` performs `action` in a simulation. */
export function paragraphWithAction(page: Page, simulation: string, action: string): Locator {
  return paragraphWith(page, `[data-figure-id="${simulation}"][data-do="${action}"]`);
}
