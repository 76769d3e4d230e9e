import { fixture } from '../../support/fixtures.ts';
import { loadPlayer, type PlayerDriver } from '../../support/player.ts';
import { watchLayout } from './watch-layout.ts';
import { expect, test } from '../../support/test.ts';
import { openSheetIfPinned } from '../../support/pinned.ts';
import { LOW_PHONE } from '../../support/windows.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

async function stepTo(player: PlayerDriver, text: string | RegExp): Promise<void> {
  await expect(async () => {
    if (!(await player.narration.getByText(text).isVisible())) await player.step();
    await expect(player.narration.getByText(text)).toBeVisible({ timeout: 100 });
  }).toPass();
}

for (const [viewport, tags] of [
  [{ width: 1440, height: 900 }, '@desktop'],
  [{ width: 320, height: 900 }, '@phone'],
  // A pinned diagram is scaled down, so it has other limits.
  [LOW_PHONE, '@phone @deep'],
] as const)
  test(`At ${viewport.width} px a suspended copy falls behind and catches up, and the player keeps its layout ${tags}`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    const player = await loadPlayer(page, fixture('log-shipping'));
    const copyQueue = player.diagram.locator('[data-term="copy queue"]');
    const expectStableLayout = await watchLayout(player);
    await expect(copyQueue).toHaveAttribute('data-length', '0');
    await player.actionLink('suspend-copy SG1').click();
    await openSheetIfPinned(player.root);
    await player.explainEachStep();
    await expect(copyQueue).toHaveAttribute('data-length', '4');
    await expect(player.diagram).toContainText('Suspended');
    await player.expectState({ service: 'online' });
    await expectStableLayout();
    await stepTo(player, 'The passive copy of SG1 has every closed log');
    await expect(copyQueue).toHaveAttribute('data-length', '0');
    await player.act('fail L');
    await player.expectState({ service: 'down' });
    await expectStableLayout();
  });

test('The recovery button shows in advance how much data the recovery will lose', async ({
  page,
}) => {
  const player = await loadPlayer(page, fixture('log-shipping'));
  await openSheetIfPinned(player.root);
  await player.revealControls();
  await player.button('Fail log disk L').click();
  await expect(player.mainButton).toContainText('loses 1 draft');
  await player.expectState({ service: 'down' });
  await player.mainButton.press('Enter');
  await player.expectEnding('restored');
  await expect(player.ending).toContainText(/\bone draft/);
  await player.explainEachStep();
  await stepTo(player, /The passive copy is missing the latest data/);
  await expect(player.narration).toContainText('1 draft is permanently lost');
  await stepTo(player, /redelivers 2 messages|Users can access their mail again/);
  await player.expectState({ service: 'online' });
});

for (const deviceTag of ['@phone', '@desktop @deep'])
  test(`In CCR the passive node takes over, and uncopied logs stay on the failed node ${deviceTag}`, async ({
    page,
  }) => {
    const player = await loadPlayer(page, 'embed/ccr/');
    const expectStableLayout = await watchLayout(player);
    await expect(player.root.locator('.cost.data[data-tone="failed"]')).toHaveCount(0);
    await player.button('Power off NODE1').first().click();
    await player.expectEnding('restored');
    await expect(player.ending).toContainText(/\bTwo messages/);
    await expectStableLayout();
    await player.explainEachStep();
    await stepTo(player, 'EXMBX is available again');
    await player.expectState({ service: 'online', owner: 'NODE2' });
    await expect(player.root.locator('.cost.data b')).toHaveText(/^1\s/);
    await expectStableLayout();
    await player.plug.press('Enter');
    await player.explainEachStep();
    await stepTo(player, 'NODE1 discards its most recent log');
    await expect(player.diagram.locator('.diverged-logs')).toBeVisible();
    await expectStableLayout();
  });

test('A reading with a time keeps its value while its run plays @desktop', async ({ page }) => {
  const player = await loadPlayer(page, fixture('log-shipping'));
  await player.actionLink('suspend-copy SG1').press('Enter');
  await player.slider.press('Home');
  for (let step = 0; step < 4; step += 1) {
    await player.slider.press('PageUp');
    await expect(page.locator('[data-reading="changes-at-risk"]')).toHaveText('3');
  }
});
