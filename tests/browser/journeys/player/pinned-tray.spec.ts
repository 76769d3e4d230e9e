import type { Locator } from '@playwright/test';
import { expectAccessible } from '../../support/accessibility.ts';
import { advanceClock, installClock } from '../../support/clock.ts';
import { loadPlayer, SEVERAL_PLAYERS_PATH } from '../../support/player.ts';
import { scrollToReadingLine, scrollWithGesture } from '../../support/scrolling.ts';
import { expect, test } from '../../support/test.ts';
import { PINNED_PHONE } from '../../support/windows.ts';

/** Two taps that are closer together count as one. */
const DOUBLE_TAP_MS = 500;

test.use({ viewport: PINNED_PHONE });

test('Below a pinned figure, a run ends in the tray’s space, and the reader can return to it @phone', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const player = await loadPlayer(page, SEVERAL_PLAYERS_PATH, 'steps');
  const steps = page.locator('.waterfall > li');
  const ending = player.root.locator('.run-tray');
  const offer = player.root.locator('[data-offers=run]');

  await test.step('the button promises a repair only if the tray has one', async () => {
    const opener = player.root.locator('.pinned-controls [data-opens=actions]');
    for (const [step, service, repairCount] of [
      [0, 'down', 0],
      [6, 'online', 1],
    ] as const) {
      await page.keyboard.press('Escape');
      await scrollToReadingLine(steps.nth(step));
      await player.expectState({ service });
      await expect(opener.filter({ hasText: 'Repair' })).toHaveCount(repairCount);
      await player.openTray();
      await expect(player.actions).toBeVisible();
      await expect(player.actions.locator('.main-action')).toHaveCount(repairCount);
    }
  });

  await player.tile('power-off NODE2').tap();
  await expect(ending.locator('[data-suggests^="power-on"]')).toBeInViewport({ ratio: 1 });
  await expectAccessible(page, `[data-simulation="${player.id}"]`);
  const instant = await player.playbackPosition();
  await page.evaluate(() => scrollBy(0, -150));
  await expect(ending, 'reading on closes the ending').toBeHidden();
  await player.expectState({ instant });

  for (const isInSheet of [false, true]) {
    await scrollToReadingLine(steps.nth(isInSheet ? 4 : 0));
    await expect(page.locator('.waterfall > [data-now]')).toBeVisible();
    if (isInSheet) await page.locator(`#${player.id} .open-sheet`).press('Enter');
    await expect(offer).toBeInViewport({ ratio: 1 });
    await offer.press('Enter');
    await player.expectState({ instant });
  }

  await test.step('Back to your run brings back a figure that is leaving the window', async () => {
    await player.leaveSheet();
    await page.evaluate(() => new Promise(requestAnimationFrame));
    await scrollToReadingLine(player.inlineAction('move EXMBX NODE2'));
    await expect(offer).toBeVisible();
    await player.root.evaluate((root) => {
      while (root.getBoundingClientRect().bottom > 100) scrollBy(0, 20);
    });
    await offer.press('Enter');
    await expect(player.root).toBeInViewport({ ratio: 0.99 });
    await player.expectState({ instant });
  });
});

test('A stalled frame closes neither the tray nor a run of a figure that is not pinned yet @phone', async ({
  page,
}) => {
  const player = await loadPlayer(page);
  const pressWithStall = async (control: Locator, overhang: number) => {
    await scrollWithGesture(page, () =>
      player.root.evaluate((root, px) => {
        root.dispatchEvent(new WheelEvent('wheel', { bubbles: true }));
        scrollBy(0, root.getBoundingClientRect().bottom - innerHeight - px);
      }, overhang),
    );
    await page.evaluate(() => {
      const stall = () => {
        const end = performance.now() + 1_000;
        while (performance.now() < end);
      };
      addEventListener('scroll', stall, { once: true, capture: true });
    });
    await scrollWithGesture(page, () => control.dispatchEvent('click'));
  };
  await pressWithStall(player.root.locator('[data-opens=actions]'), -10);
  await expect(player.actions).toBeInViewport({ ratio: 0.99 });
  await page.keyboard.press('Escape');
  await pressWithStall(player.plug, 120);
  await player.expectState({ owner: 'NODE2', service: 'online' });
});

test('The first tap after Skip opens the tray, and a phone shows one such button @phone', async ({
  page,
}) => {
  await installClock(page);
  const player = await loadPlayer(page);
  const opener = player.root.locator('[data-opens=actions]');
  const action = player.inlineAction('power-off NODE1');
  await scrollToReadingLine(action);
  await page.clock.pauseAt(Date.now() + 600_000);
  await action.press('Enter');
  await advanceClock(page, 1_000);
  await player.root.locator('.pinned-controls .run-action').tap();
  await advanceClock(page, DOUBLE_TAP_MS);
  // The browser counts taps by the real clock.
  await page.waitForTimeout(DOUBLE_TAP_MS);
  await opener.tap();
  await player.tile('power-off NODE2').press('Enter');
  await expect(player.root.locator('.run-tray')).toBeVisible();
  await expect(opener).toHaveCount(1);
  await advanceClock(page, 20_000);
  await player.expectState({ service: 'down', playing: false });
  await expect(opener).toHaveCount(1);
});

test('A late tap in the place of Skip leaves the result open @phone', async ({ page }) => {
  await installClock(page);
  const player = await loadPlayer(page);
  await scrollToReadingLine(player.inlineAction('power-off NODE1'));
  await player.openTray();
  await page.clock.pauseAt(Date.now() + 600_000);
  await player.tile('fail array').press('Enter');
  const skip = await player.root.locator('.pinned-controls .run-action').boundingBox();
  if (!skip) throw new Error('The run has no Skip button.');
  const repair = player.root.locator('.run-tray [data-suggests^="repair"]');
  // The tap comes just after the ending has appeared.
  for (let elapsed = 0; elapsed < 20_000 && !(await repair.isVisible()); elapsed += 250)
    await advanceClock(page, 250);
  await page.touchscreen.tap(skip.x + skip.width / 2, skip.y + skip.height / 2);
  await advanceClock(page, 1_000);
  await expect(repair).toBeVisible();
});
