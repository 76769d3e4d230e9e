// Finds an article's paragraphs by the IDs in their markup, so that rewording them breaks no test.
import type { Locator, Page } from '@playwright/test';

const paragraphWith = (page: Page, selector: string): Locator =>
  page.locator(`.prose p:not(figure p):has(${selector})`);

/** The paragraph whose `<Do>` or `<Fault>` performs `action` in a simulation. */
export function paragraphWithAction(page: Page, simulation: string, action: string): Locator {
  return paragraphWith(page, `[data-selects-state="${simulation}"][data-do="${action}"]`);
}

/** The first paragraph whose `<Show>` selects a run that ends with `action`. */
export function paragraphWithState(page: Page, simulation: string, action: string): Locator {
  const run = `[data-moment$=":${action.replaceAll(' ', '+')}"]`;
  return paragraphWith(page, `[data-selects-state="${simulation}"]${run}:not([data-do])`).first();
}

/** The first paragraph that links to a glossary entry. */
export function paragraphWithTerm(page: Page, term: string): Locator {
  return paragraphWith(page, `.term[href$="#${term}"]`).first();
}
