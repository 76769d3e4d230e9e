import type { Locator, Page } from '@playwright/test';

/**
 * Like `page.locator`, but does not search the whole page for shadow roots on every use. The site
 * has none, and on a long article that search takes longer than the query.
 */
export function locate(page: Page, selector: string): Locator {
  return page.locator(`:light(${selector})`);
}
