import { fixture } from '../../support/fixtures.ts';
import { loadPlayer } from '../../support/player.ts';
import { scrollToReadingLine } from '../../support/scrolling.ts';
import { expect, test } from '../../support/test.ts';
import { PINNED_PHONE } from '../../support/windows.ts';
import { actionOfRun } from '../../support/cues.ts';
import { watchLayout } from './watch-layout.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

for (const deviceTag of ['@phone', '@desktop @deep'])
  test(`Suspending the standby copy stops a mailbox deletion from being replayed ${deviceTag}`, async ({
    page,
  }) => {
    const player = await loadPlayer(page, 'embed/scr/');
    const { diagram } = player;
    await expect(diagram.locator('[data-part="L-2"]')).toContainText(/5,760.*24\sh/);
    const expectStableLayout = await watchLayout(player);
    await player.button('Permanently delete a mailbox').click();
    await player.expectEnding('damaged');
    await expectStableLayout();
    await player.mainButton.press('Enter');
    await expect(player.mainButton).toHaveAttribute('data-suggests', 'recover-mailbox SG1');
    await expect(diagram.locator('del')).toHaveCount(1);
    await expect(diagram.locator('.usable-count')).toContainText('4,560');
    await expectStableLayout();
  });

test('A pinned status band has room for its state, and says in words that it omits a loss @phone', async ({
  page,
}) => {
  await page.setViewportSize(PINNED_PHONE);
  await page.goto(fixture('standby-server'));
  const band = page.locator('[data-follows-text] .status');
  const steps = page.locator('.waterfall').first().locator('> [data-cue]');
  await scrollToReadingLine(steps.nth(2));
  await expect(band).toHaveAttribute('data-tone', 'pending');
  const lines = await band
    .locator('.glyph + p b')
    .evaluate(
      (state) => state.clientHeight / Number.parseFloat(getComputedStyle(state).lineHeight),
    );
  expect(Math.round(lines)).toBe(1);
  const action = page.locator(actionOfRun('with-force'));
  await scrollToReadingLine(action);
  await action.press('Enter');
  await expect(band.locator('.cost.data small')).toBeHidden();
  await expect(band.locator('.cost.data .if-narrow')).toBeVisible();
});
