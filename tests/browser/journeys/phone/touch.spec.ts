import { ExpectedRun } from '../../support/expected-run.ts';
import { FIRST_SIMULATION_ID, IN_PLACE_SIMULATION_ID, openPlayer } from '../../support/player.ts';
import { expect, test } from '../../support/test.ts';
import { thumbPositionAt } from '../../support/timeline.ts';
import { openSheetIfPinned } from '../../support/pinned.ts';

const POWER_OFF_NODE1 = 'power-off NODE1';
const expected = ExpectedRun.of(FIRST_SIMULATION_ID, POWER_OFF_NODE1);

test('In a player that is wholly in view, tapping the plug powers off the node, and tapping the node offers to power it on @phone', async ({
  page,
}) => {
  const player = await openPlayer(page, IN_PLACE_SIMULATION_ID);
  await player.root.evaluate((root) => root.scrollIntoView({ block: 'center' }));
  await player.plug.tap();
  await expect(player.part('NODE1')).toContainText('off');
  const actionsButton = player.root.locator('[data-opens="actions"]:visible');
  await actionsButton.tap();
  await expect(player.actions).toBeVisible();
  await player.actions.getByRole('button', { name: 'Close' }).tap();
  const powerOn = player.partMenu.getByRole('button', { name: 'Power on NODE1' });
  await expect(async () => {
    await player.part('NODE1').tap();
    await expect(powerOn).toBeVisible({ timeout: 1_000 });
  }).toPass();
  await powerOn.tap();
  await expect(player.nodeBox('NODE1')).toHaveAttribute('data-power', 'true');
});

test('Tapping the timeline seeks to that time @phone', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const player = await openPlayer(page);
  await player.actionLink(POWER_OFF_NODE1).tap();
  await openSheetIfPinned(player.root);
  await player.slider.press('End');
  const { at } = expected.first('quorum-taken');
  const { x, y } = await thumbPositionAt(player, expected.narratedRun, at + 1_500);
  await page.touchscreen.tap(x, y);
  await expect.poll(() => player.playbackPosition()).toBeLessThan(expected.end);
  expect(await player.playbackPosition()).toBeGreaterThan(at);
  await player.expectState({ owner: 'NODE2', service: 'coming-back' });
});
