import type { Locator, Page } from '@playwright/test';
import { fixture } from '../support/fixtures.ts';
import { scrollToReadingLine } from '../support/scrolling.ts';
import { expect } from '../support/test.ts';
import { slugOfCase } from './case-article.ts';
import type { Parts } from './cases.ts';

export const caseUrl = (id: string): string => fixture(slugOfCase(id));

/**
 * Opens the page of a case, and returns the root element of its figure once that has hydrated. By
 * default, the URL links to the figure, which then keeps its own settings. Pass an empty fragment
 * for a figure that follows the text.
 */
export async function openCase(page: Page, id: string, fragment = id): Promise<Locator> {
  await page.goto(caseUrl(id) + (fragment && `#${fragment}`));
  const root = page.locator(`#${id} [data-ready="true"], #${id}:has([data-step])`);
  await expect(root).toBeAttached();
  return root;
}

/** Returns the paragraph for one of the `states` of the open case. */
export const paragraphOfState = (page: Page, index: number): Locator =>
  page.locator('.prose p', { hasText: `Paragraph ${index} ` });

export const readState = (page: Page, index: number): Promise<void> =>
  scrollToReadingLine(paragraphOfState(page, index));

/** Scrolls far enough for the text to take the figure back from the reader. */
export const readToEnd = (page: Page): Promise<void> =>
  scrollToReadingLine(page.locator('.prose p').last());

export async function expectParts(figure: Locator, parts: Parts = {}): Promise<void> {
  for (const [selector, expected] of Object.entries(parts)) {
    const matches = figure.locator(selector);
    if (typeof expected === 'number') await expect(matches).toHaveCount(expected);
    else if (expected instanceof RegExp) await expect(matches).toHaveText(expected);
    else
      for (const [name, values] of Object.entries(expected)) {
        const read = () =>
          matches.evaluateAll((all, key) => all.map(({ dataset }) => dataset[key]).join(' '), name);
        await expect.poll(read, `data-${name} of ${selector}`).toBe(values);
      }
  }
}
