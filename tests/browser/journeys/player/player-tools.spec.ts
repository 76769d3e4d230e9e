import type { Locator } from '@playwright/test';
import { advanceClock } from '../../support/clock.ts';
import { FAILOVER } from '../../support/expected-run.ts';
import { fixture } from '../../support/fixtures.ts';
import { loadPausedPlayer, loadPlayer } from '../../support/player.ts';
import { expect, test } from '../../support/test.ts';
import { pressTool } from '../../support/tools.ts';
import { WITH_PANEL } from '../../support/windows.ts';

test.use(WITH_PANEL);

for (const tag of ['@phone', '@desktop @deep']) {
  test(`The event log follows the run and covers neither the diagram nor the playback row ${tag}`, async ({
    page,
    isMobile,
  }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    if (!isMobile) await page.setViewportSize({ width: 1366, height: 680 });
    const player = await loadPlayer(page, fixture('player'));
    // A phone plays the run in the page only if the whole player is in view.
    await player.root.evaluate((root) => root.scrollIntoView({ block: 'center' }));
    await player.plug.press('Enter');
    await player.slider.press('End');
    await player.expectPlaybackFinished();

    await player.openEvents();
    const rows = player.log.locator('.log-entry');
    await expect(player.diagram).toBeInViewport({ ratio: 0.99 });
    const isClear = await player.log.evaluate((log) => {
      const { top, right } = log.getBoundingClientRect();
      const controls = log.parentElement?.querySelector('.player-panel')?.getBoundingClientRect();
      return controls && (right <= controls.left || top >= controls.bottom - 1);
    });
    expect(isClear).toBe(true);
    const count = await rows.count();
    await expect(await player.tool(/^Events/)).toHaveText(`Events (${count})`);

    // Going back to an event keeps the later rows, so that the list does not move.
    const row = player.logEntry(FAILOVER.sentence('node-declared-down').text);
    await row.getByRole('button', { name: 'Go to this moment' }).press('Enter');
    await player.expectState({ instant: FAILOVER.first('node-declared-down').at });
    await expect(row).toHaveAttribute('data-current', 'true');
    await expect(rows).toHaveCount(count);

    await player.slider.press('End');
    await player.root.evaluate((root) => root.scrollIntoView({ block: 'start' }));
    await player.button('Replay').press('Enter');
    await player.expectState({ service: 'down', owner: 'NODE1' });

    await pressTool(player.root, 'Reset');
    await player.expectState({ phase: 'rest', owner: 'NODE1' });
    await expect(await player.tool(/^Events/)).toHaveText('Events');

    await player.log.getByRole('checkbox').press('Escape');
    await expect(player.log).toBeHidden();
    await expect(player.button('More')).toBeFocused();
  });
}

for (const [gesture, tag] of [
  ['click', '@desktop'],
  ['tap', '@phone'],
] as const)
  test(`A ${gesture} opens More, whose tools pause the run and open the event log ${tag}`, async ({
    page,
  }) => {
    const player = await loadPausedPlayer(page);
    const select = async (control: Locator): Promise<void> => {
      // The page ignores a click that closely follows a scroll or another click.
      await advanceClock(page, 1_000);
      await control[gesture]();
    };
    await select(player.plug);
    await player.expectState({ playing: true });
    await expect(player.root).toBeInViewport({ ratio: 0.999 });
    // A smooth scroll runs on the real clock, and would keep extending the time without clicks.
    await player.root.evaluate(() => scrollBy({ top: 1, behavior: 'instant' }));
    await select(player.button('More'));
    await select(player.button('Pause animation'));
    await player.expectState({ playing: false });
    await expect(player.button('Play animation')).toBeVisible();
    await select(player.eventsButton);
    await expect(player.log).toBeVisible();
    await expect(player.button('More')).toHaveAttribute('aria-expanded', 'false');
  });

test('On a laptop, More has a legend with outlined symbols, and Share shows the embed code @desktop', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.setViewportSize({ width: 1366, height: 768 });
  const player = await loadPlayer(page, fixture('log-shipping'));
  await player.button('More').click();
  const envelope = player.root.locator('.popover [href="#change-message"]').first();
  await expect(envelope).toHaveCSS('fill', 'rgb(255, 255, 255)');
  await page.keyboard.press('Escape');
  await pressTool(player.root, 'Share');
  const embed = player.root.locator('.iframe-code');
  await embed.locator('summary').press('Enter');
  await expect(embed.getByRole('textbox')).toHaveValue(/calc\(/);
  await expect(embed).toBeInViewport({ ratio: 0.95 });
});

test('The recovery action is offered as soon as only an administrator can help @desktop', async ({
  page,
}) => {
  const player = await loadPausedPlayer(page);
  await player.actionLink('power-off NODE1').press('Enter');
  await page.clock.runFor(500);
  await player.button('Break something').press('Enter');
  await page.clock.runFor(500);
  await (await player.findAction('power-off NODE2')).press('Enter');
  await advanceClock(page, 6_000);
  await player.expectEnding('down');
  await expect(player.mainButton).toHaveText(/^Power on NODE\d .*\d.min/);
});

test('The ending of a second run offers to compare it with the first @desktop', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const player = await loadPlayer(page);
  await player.mainButton.press('Enter');
  await pressTool(player.root, 'Reset');
  await player.act('move EXMBX NODE2');
  await player.openReasons();
  await player.button('Compare runs').press('Enter');
  await expect(player.diagram).toHaveCount(2);
  await expect(player.button('Play')).toBeFocused();
  await player.button('Open A').press('Enter');
  await player.slider.press('End');
  await expect(player.ending.locator('.headline')).toContainText(FAILOVER.ending.headline);
});

test('Before any failure, More offers normal operation @desktop', async ({ page }) => {
  const player = await loadPausedPlayer(page);
  const start = await player.playbackPosition();
  await pressTool(player.root, 'Watch normal operation');
  await page.clock.runFor(1_000);
  await player.expectState({ playing: true, service: 'online', phase: 'rest' });
  expect(await player.playbackPosition()).toBeGreaterThan(start);
  await player.mainButton.dblclick();
  await expect(player.button('Pause')).toBeFocused();
  await player.openEvents();
  await expect(player.log.locator('[data-action="true"]')).toHaveCount(1);
});
