import type { Page } from '@playwright/test';
import { installClock } from '../support/clock.ts';
import { FAILOVER } from '../support/expected-run.ts';
import { PLAYER_PATH, PlayerDriver, SEVERAL_PLAYERS_PATH } from '../support/player.ts';
import { holdScripts } from '../support/delay-scripts.ts';
import { expect, test } from '../support/test.ts';

/** Opens a page with a paused clock, and does not wait for its simulation. */
async function openWithClockPaused(page: Page, path = PLAYER_PATH, id = 'scc-two-nodes') {
  await installClock(page);
  await page.goto(path);
  await page.clock.pauseAt(Date.now() + 60_000);
  return new PlayerDriver(page, id);
}

/** Waits until a simulation has hydrated, advancing the page's clock as little as possible. */
async function waitForHydration({ page, root }: PlayerDriver): Promise<void> {
  const ready = async (): Promise<string | null> => {
    await page.clock.runFor(20);
    return root.getAttribute('data-ready');
  };
  await expect.poll(ready).toBe('true');
}

test('A click before hydration is queued and then run @quick', async ({ page }) => {
  const releaseScripts = await holdScripts(page);
  const player = await openWithClockPaused(page);
  await page.locator('.guess').first().click();
  await expect(player.actionLink('power-off NODE1')).toHaveAttribute('aria-busy', 'true');
  await player.expectState({ ready: false, phase: 'rest' });

  releaseScripts();
  await waitForHydration(player);
  await page.clock.runFor(1_000);
  await player.expectState({ service: 'down', playing: true });
  await expect(player.actionLink('power-off NODE1')).not.toHaveAttribute('aria-busy', 'true');
  await expect(player.actionLink('power-off NODE1')).toHaveRole('button');
});

test('A click works if the simulation hydrates while the mouse button is down', async ({
  page,
}) => {
  const releaseScripts = await holdScripts(page);
  const player = await openWithClockPaused(page);
  await player.actionLink('power-off NODE1').hover();
  await page.mouse.down();
  releaseScripts();
  await waitForHydration(player);
  await page.mouse.up();
  await expect(player.actionLink('power-off NODE1')).toHaveRole('button');
  await page.clock.runFor(1_000);
  await player.expectState({ service: 'down', playing: true });
});

test('Clicking an action link hydrates a simulation that is far off screen', async ({ page }) => {
  const player = await openWithClockPaused(page, SEVERAL_PLAYERS_PATH, 'scc-storage');
  await player.expectState({ ready: false });
  await player.actionLink('fail array').evaluate((link: HTMLElement) => link.click());
  await waitForHydration(player);
  await page.clock.runFor(1_000);
  await player.expectState({ service: 'down' });
});

test.describe('When the simulation script fails to load', () => {
  test.use({ expectedErrors: [/SimulationIsland/] });

  for (const device of ['@desktop', '@phone'])
    test(`a click opens the static version of the simulation ${device}`, async ({ page }) => {
      await page.route(/SimulationIsland/, (route) => route.abort());
      await page.goto(PLAYER_PATH);
      await expect(page.locator('.simulation.broken').first()).toBeAttached();
      await page.locator('.guess').first().click();
      const fallback = page.locator('.static-run:has(#scc-two-nodes-story)');
      await expect(fallback).toBeInViewport();
      await expect(fallback).toContainText(FAILOVER.sentence('node-declared-down').text);
    });
});
