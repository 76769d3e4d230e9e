import type { JSHandle, Page } from '@playwright/test';

export type ScreenReaderTest = (element: Element | null) => boolean;

/** Runs in the page. Returns a function that is true for text that only screen readers get. */
export function createScreenReaderTest(): ScreenReaderTest {
  const isClippedAway: ScreenReaderTest = (element) =>
    element !== null &&
    (getComputedStyle(element).clipPath === 'inset(50%)' || isClippedAway(element.parentElement));
  return isClippedAway;
}

/** Returns that function as an argument for `evaluate`, whose callback cannot use imports. */
export const screenReaderTestIn = (page: Page): Promise<JSHandle<ScreenReaderTest>> =>
  page.evaluateHandle(createScreenReaderTest);
