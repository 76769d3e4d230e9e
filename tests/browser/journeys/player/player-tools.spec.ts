import { advanceClock } from '../../support/clock.ts';
import { ExpectedRun } from '../../support/expected-run.ts';
import {
  FIRST_SIMULATION_ID,
  IN_PLACE_SIMULATION_ID,
  PlayerDriver,
  openPlayer,
  openPlayerWithClockPaused,
} from '../../support/player.ts';
import { expect, test } from '../../support/test.ts';
import { pressTool } from '../../support/tools.ts';
import { NARROW_PHONE } from '../../support/windows.ts';

const POWER_OFF_NODE1 = 'power-off NODE1';
const expected = ExpectedRun.of(FIRST_SIMULATION_ID, POWER_OFF_NODE1);

const SCREENS = [
  { tag: '@desktop @deep', width: 1366, height: 680, id: FIRST_SIMULATION_ID },
  { tag: '@phone', ...NARROW_PHONE, id: IN_PLACE_SIMULATION_ID },
];

for (const { tag, width, height, id } of SCREENS) {
  test(`The event log follows the run and covers neither the diagram nor the playback row ${tag}`, async ({
    page,
  }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.setViewportSize({ width, height });
    const player = await openPlayer(page, id);
    const run = ExpectedRun.of(id, POWER_OFF_NODE1);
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
    const row = player.logEntry(run.sentence('node-declared-down').text);
    await row.getByRole('button', { name: 'Go to this moment' }).press('Enter');
    await player.expectState({ instant: run.first('node-declared-down').at });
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

test('On a laptop, the embed code is reachable from Share @desktop', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto('articles/local-continuous-replication/');
  const player = new PlayerDriver(page, 'lcr');
  await player.ready();
  await pressTool(player.root, 'Share');
  const embed = player.root.locator('.embed-code');
  await embed.locator('summary').press('Enter');
  await expect(embed.getByRole('textbox')).toHaveValue(/calc\(/);
  await expect(embed).toBeInViewport({ ratio: 0.95 });
});

test('The recovery action is offered as soon as only an administrator can help @desktop', async ({
  page,
}) => {
  const player = await openPlayerWithClockPaused(page);
  await player.actionLink(POWER_OFF_NODE1).press('Enter');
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
  const player = await openPlayer(page);
  await player.mainButton.press('Enter');
  await pressTool(player.root, 'Reset');
  await player.act('move EXMBX NODE2');
  await player.openReasons();
  await player.button('Compare runs').press('Enter');
  await expect(player.diagram).toHaveCount(2);
  await expect(player.button('Play')).toBeFocused();
  await player.button('Open A').press('Enter');
  await player.slider.press('End');
  await expect(player.ending.locator('.headline')).toContainText(expected.ending.headline);
});

test('Before any failure, More offers normal operation @desktop', async ({ page }) => {
  const player = await openPlayerWithClockPaused(page);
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
