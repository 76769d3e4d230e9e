import { withUnitsSpelledOut } from '#presentation';
import { FAILOVER } from '../support/expected-run.ts';
import { fixture } from '../support/fixtures.ts';
import { PlayerDriver, SEVERAL_PLAYERS_PATH } from '../support/player.ts';
import { expect, test } from '../support/test.ts';

test.use({
  javaScriptEnabled: false,
  // A browser with JavaScript disabled refuses the page's script preloads.
  expectedErrors: [/^failed: \S+\.js csp$/],
});

test('A sentence about a control is hidden without JavaScript', async ({ page }) => {
  await page.goto(fixture('decisive-settings'));
  const instruction = page.locator('p:has([data-editable-parameter]) .on-screen');
  await expect(instruction).toBeAttached();
  await expect(instruction).toBeHidden();
});

test('An article can be read without JavaScript @quick', async ({ page, isMobile }) => {
  await page.goto(SEVERAL_PLAYERS_PATH);

  await test.step('the initial diagram is shown, and controls that need scripts are not', async () => {
    const player = new PlayerDriver(page, 'scc-two-nodes');
    await expect(player.diagram.first()).toBeVisible();
    await expect(player.root).toContainText('Mail is online');

    await expect(player.plug).toBeHidden();
    await expect(player.diagram.locator('[data-part="E"]')).toHaveCSS('pointer-events', 'none');
    const controls = page.locator('button:enabled:not([data-part]), input:enabled, select:enabled');
    // The only controls open popovers, which need no script.
    await expect(controls.filter({ visible: true })).toHaveText(
      isMobile ? ['Contents', 'Menu'] : ['Contents'],
    );
    await page.getByRole('button', { name: 'Contents' }).click();
    await expect(page.locator('#article-contents')).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(page.locator('.simulation :is(.playback, .player-panel):visible')).toHaveCount(0);
  });

  await test.step('each outage phase shows its duration and a diagram', async () => {
    const phases = page
      .locator('.waterfall > li')
      .filter({ has: page.getByRole('img', { name: /runs EXMBX|EXMBX is not running/ }) });
    await expect(phases).toHaveCount(7);
    await expect(phases.first().locator('.length')).toHaveText(FAILOVER.metric('detection'));
    await expect(phases.first().getByRole('img')).toHaveAccessibleName(
      /EXMBX is not running on any node/,
    );
    await expect(phases.last().getByRole('img')).toHaveAccessibleName(/NODE2 runs EXMBX/);
  });

  await test.step('action links lead to the static version, and results are still shown', async () => {
    const links = page.locator('a[data-do][href]');
    const targets = await links.evaluateAll((all) => all.map((link) => link.getAttribute('href')));
    expect(targets.length).toBeGreaterThan(1);
    for (const target of new Set(targets)) {
      await expect(page.locator(target ?? ''), target ?? '').toBeVisible();
    }
    await page.locator('.guess').first().click();
    const fallback = page.locator('.static-run:has(#scc-two-nodes-story)');
    await expect(fallback).toBeInViewport();
    await expect(fallback.locator('.cluster-diagram')).toHaveCount(4);
    for (const diagram of await fallback.locator('.cluster-diagram').all())
      await expect(diagram).toBeVisible();
    const transcript = fallback.getByRole('list', { name: 'Transcript' });
    await expect(transcript).toContainText(FAILOVER.sentence('node-declared-down').why);
    await expect(page.locator('[data-reading]').first()).toHaveText(
      withUnitsSpelledOut(FAILOVER.metric('outage')),
    );
  });
});

test('Tables and open details do not make a page scroll sideways @phone', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 640 });
  await page.goto(fixture('wide-widgets'));
  await expect(page.getByRole('columnheader', { name: 'Freeze duration' })).toBeVisible();
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);

  await page.setViewportSize({ width: 390, height: 640 });
  for (const path of [fixture('wide-widgets'), 'parameters/', 'symptoms/']) {
    await page.goto(path);
    const width = await page.evaluate(() => {
      for (const details of document.querySelectorAll('details')) details.open = true;
      return document.documentElement.scrollWidth;
    });
    expect(width, path).toBe(390);
  }
});
