// Opens the fixture articles on which the tests of the stage, pinning and the sheet run.
import type { Locator, Page } from '@playwright/test';
import { fixture } from './fixtures.ts';
import { loadPlayer, type PlayerDriver } from './player.ts';

/** Opens a fixture article, and waits until one of its simulations has hydrated. */
export const openArticle = (page: Page, slug: string, id: string): Promise<PlayerDriver> =>
  loadPlayer(page, fixture(slug), id);

/** Returns the only simulation of an article that opens with a quiz. */
export const openQuizArticle = (page: Page): Promise<PlayerDriver> =>
  openArticle(page, 'opening-quiz', 'scc-two-nodes');

/** Returns the first of an article's several figures, which follows a list of failover steps. */
export const openStepsArticle = (page: Page): Promise<PlayerDriver> =>
  openArticle(page, 'several-figures', 'steps');

/** Returns a failover step. The first has the number 1. */
export const stepOf = (page: Page, number: number): Locator =>
  page.locator('.waterfall > li').nth(number - 1);

/** Returns the paragraph or step that has the reading marker. */
export const markedTextOf = (page: Page): Locator => page.locator('.scene-text [data-now]');
