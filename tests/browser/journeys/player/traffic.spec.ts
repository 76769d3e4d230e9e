import type { Page } from '@playwright/test';
import { installClock } from '../../support/clock.ts';
import { expect, test } from '../../support/test.ts';

const ARTICLES = [
  'high-availability-fundamentals',
  'local-continuous-replication',
  'single-copy-clusters',
  'cluster-continuous-replication',
  'standby-continuous-replication',
  'votes',
  'two-masters',
  'database-availability-groups',
  'why-did-my-availability-group-fail-over',
  'patch-night',
  'starting-again',
];
const SCC_PATH = 'articles/single-copy-clusters/';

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

for (const path of ['./', ...ARTICLES.map((slug) => `articles/${slug}/`)])
  test(`Traffic moves on arrival at ${path}, unless motion is reduced @desktop`, async ({
    page,
  }) => {
    await page.goto(path);
    await expectMovingDiagrams(page).toBe(1);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await expectMovingDiagrams(page).toBe(0);
  });

test('Pause stops the traffic, also on the next page @desktop', async ({ page }) => {
  const player = page.locator('[data-simulation][data-ready="true"]').first();
  await page.goto(SCC_PATH);
  await expectMovingDiagrams(page).toBe(1);
  await player.getByRole('button', { name: /^Pause/ }).click();
  await expectMovingDiagrams(page).toBe(0);
  await page.goto('./');
  const play = player.getByRole('button', { name: /^Play/ });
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
  await page.goto('articles/two-masters/');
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
