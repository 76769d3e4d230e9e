import type { Page } from '@playwright/test';
import { PlayerDriver } from '../../support/player.ts';

/** An article of the fixture site. It is in a series, so the first visit stores it for offline use. */
export const ARTICLE = 'articles/mixed-blocks/';

export const playerIn = (page: Page): PlayerDriver => new PlayerDriver(page, 'scc-two-nodes');

/** Expects the first action of the open article to play its run. */
export async function expectFailover(page: Page): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const player = playerIn(page);
  await player.ready();
  await player.actionLink('power-off NODE1').click();
  await player.expectState({ service: 'online', owner: 'NODE2' });
}
