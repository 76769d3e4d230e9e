import { loadPlayer, type PlayerDriver } from '../support/player.ts';
import { expectNothingClipped, expectReadable, expectMinTargetSize } from '../support/layout.ts';
import { expect, test } from '../support/test.ts';
import { openPinnedPlayer, openSheetIfPinned } from '../support/pinned.ts';
import { leaveSheet } from '../support/sheet.ts';
import { LOW_PHONE } from '../support/windows.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const MIN_TARGET_SIZE = { desktop: 24, phone: 44 };

/** Steps from the initial state through a failover to a failed array and disconnected networks. */
const steps: readonly ((player: PlayerDriver) => Promise<void>)[] = [
  async () => undefined,
  async (player) => {
    await leaveSheet(player.page);
    await player.inlineAction('power-off NODE1').click();
    await openSheetIfPinned(player.root);
    await player.explainEachStep();
    await player.expectState({ service: 'down' });
  },
  async (player) => {
    while ((await player.root.getAttribute('data-phase')) !== 'recovery') await player.step();
  },
  async (player) => {
    await player.slider.press('End');
    await player.expectState({ phase: 'done' });
  },
  async (player) => {
    await player.openActions();
    for (const action of ['fail array', 'cut public', 'cut private']) {
      await (await player.findAction(action)).press('Enter');
      await player.openActions();
    }
    await expect(await player.findAction('mend private')).toBeVisible();
  },
];

for (const width of [320, 390, 768, 1440, 2560]) {
  const deviceTag = width < 768 ? '@phone' : '@desktop';
  const deepTag = width === 320 ? '' : '@deep';
  test(`At ${width} px text is readable and targets are large enough throughout a run ${deviceTag} ${deepTag}`, async ({
    page,
  }, { project }) => {
    // A pinned diagram is scaled down, and the sweep has its limits.
    await page.setViewportSize(width === LOW_PHONE.width ? LOW_PHONE : { width, height: 900 });
    const player = await loadPlayer(page);
    await openSheetIfPinned(player.root);
    for (const performStep of steps) {
      await performStep(player);
      await expectReadable(page);
      await expectNothingClipped(page);
      await expectMinTargetSize(
        page,
        project.name === 'phone' ? MIN_TARGET_SIZE.phone : MIN_TARGET_SIZE.desktop,
      );
    }
  });
}

test('A pinned player has large enough controls at rest, at an ending and in its tray @phone', async ({
  page,
}) => {
  // The diagram's parts are scaled down with it, but the tray offers all their actions.
  const controls = '#scc-two-nodes button:not(.cluster-diagram *), .do';
  const { player, action } = await openPinnedPlayer(page);
  await expectMinTargetSize(page, MIN_TARGET_SIZE.phone, controls);
  await action.tap();
  await player.expectState({ owner: 'NODE2' });
  await expectMinTargetSize(page, MIN_TARGET_SIZE.phone, controls);
  await player.root.locator('[data-opens=actions]').press('Enter');
  await expect(player.actions).toBeVisible();
  await expectMinTargetSize(page, MIN_TARGET_SIZE.phone, controls);
});
