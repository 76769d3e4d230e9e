import type { Page } from '@playwright/test';
import { installClock } from '../../support/clock.ts';
import { fixture } from '../../support/fixtures.ts';
import { loadPlayer } from '../../support/player.ts';
import { expect, test } from '../../support/test.ts';

/** Polls the number of diagrams whose traffic is moving. */
const expectMovingDiagrams = (page: Page) =>
  expect.poll(() =>
    page.evaluate(() => {
      const moving = document.getAnimations().filter(({ playState }) => playState === 'running');
      const diagrams = moving.flatMap(
        ({ effect }) =>
          (effect as KeyframeEffect).target?.closest('.traffic')?.closest('.cluster-diagram') ?? [],
      );
      return new Set(diagrams).size;
    }),
  );

/** Each of these opens with a different kind of diagram. */
const SLUGS = [
  'several-players',
  'log-shipping',
  'replicated-cluster',
  'standby-server',
  'database-copies',
  'wide-widgets',
];

test('Traffic moves on arrival in each kind of diagram, unless motion is reduced @desktop', async ({
  page,
}) => {
  for (const slug of SLUGS)
    await test.step(slug, async () => {
      await page.emulateMedia({ reducedMotion: 'no-preference' });
      await page.goto(fixture(slug));
      await expectMovingDiagrams(page).toBe(1);
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await expectMovingDiagrams(page).toBe(0);
    });
});

test('Pause stops the traffic, also on the next page @desktop', async ({ page }) => {
  const player = await loadPlayer(page);
  await expectMovingDiagrams(page).toBe(1);
  await player.button(/^Pause/).click();
  await expectMovingDiagrams(page).toBe(0);
  const play = (await loadPlayer(page, './')).button(/^Play/);
  await expect(play).toBeVisible();
  await expectMovingDiagrams(page).toBe(0);
  await play.click();
  await expectMovingDiagrams(page).toBe(1);
});

test('Traffic stops without input, off screen and in a paused run @desktop', async ({ page }) => {
  await installClock(page);
  await page.goto('./');
  await expectMovingDiagrams(page).toBe(1);
  await page.clock.fastForward(30_000);
  await expectMovingDiagrams(page).toBe(0);
  await page.keyboard.press('Shift');
  await expectMovingDiagrams(page).toBe(1);
  await page.locator('footer').last().scrollIntoViewIfNeeded();
  await expectMovingDiagrams(page).toBe(0);
  await page.locator('[data-plug]').first().click();
  await expectMovingDiagrams(page).toBe(1);
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await expectMovingDiagrams(page).toBe(0);
});

test('A widget’s traffic obeys a paused run and the animation switch @desktop', async ({
  page,
}) => {
  await page.goto(fixture('split-brain-runs'));
  const widget = page.locator('[data-widget="keepalived"]');
  await expectMovingDiagrams(page).toBe(1);
  await widget.getByRole('slider').press('ArrowRight');
  await expectMovingDiagrams(page).toBe(0);
  await widget.getByRole('slider').press('End');
  await expectMovingDiagrams(page).toBe(1);
  await expect(widget.locator('.on-cable:not([data-failing]):visible')).toHaveCount(2);
  await widget.getByRole('button', { name: 'More' }).click();
  await widget.getByRole('button', { name: 'Pause animation' }).click();
  await expectMovingDiagrams(page).toBe(0);
});
