import { openPinnedPlayer, openSheetIfPinned } from '../support/pinned.ts';
import { expectAccessible } from '../support/accessibility.ts';
import { loadPlayer, PLAYER_PATH } from '../support/player.ts';
import { expect, test } from '../support/test.ts';
import { WITH_PANEL } from '../support/windows.ts';

test.use({ ...WITH_PANEL, contextOptions: { reducedMotion: 'reduce' } });

for (const colorScheme of ['light', 'dark'] as const) {
  const deepTag = colorScheme === 'light' ? '' : '@deep';
  test.describe(`In the ${colorScheme} theme ${deepTag}`, () => {
    test.use({ colorScheme });

    // This test covers later states only, because every-page.spec.ts checks each page as it loads.
    test('an article is accessible at an ending, in the middle of a run and in its static fallback', async ({
      page,
    }) => {
      const player = await loadPlayer(page);
      await player.inlineAction('power-off NODE1').click();
      await player.expectEnding();
      await expectAccessible(page, `#${player.id}`);
      await player.explainEachStep();
      for (let step = 0; step < 3; step += 1) await player.step();
      await player.openActions();
      await expectAccessible(page, `#${player.id}`);
      await player.openEvents();
      await player.log.getByRole('button', { name: 'Why?' }).first().click();
      // Scroll to the top, because axe cannot measure contrast under the sticky status line.
      await player.root.evaluate((root) => root.closest('figure')?.scrollTo(0, 0));
      await expectAccessible(page, `#${player.id}`);

      await page.goto(`${PLAYER_PATH}#${player.id}-story`);
      await expect(page.locator(`.static-run:has(#${player.id}-story)`)).toBeVisible();
      await expectAccessible(page, `.static-run:has(#${player.id}-story)`);
    });

    test('a pinned player is accessible at an ending, with its tray and in its sheet @phone', async ({
      page,
    }) => {
      const { player, action } = await openPinnedPlayer(page);
      await action.tap();
      await player.expectState({ owner: 'NODE2' });
      await expectAccessible(page, `#${player.id}`);
      await player.openTray();
      await expectAccessible(page, '.tray');
      await page.keyboard.press('Escape');
      await openSheetIfPinned(player.root);
      await expectAccessible(page, `#${player.id}`);
    });
  });
}

test.describe('The 404 page', () => {
  test.use({ expectedErrors: [/404/] });

  test('the 404 page is accessible in both themes', async ({ page }) => {
    await page.goto('no/such/page/');
    await expectAccessible(page);
    await page.emulateMedia({ colorScheme: 'dark' });
    await expectAccessible(page);
  });
});
