// A diagram that is too high for its sheet scrolls to the part that matters.
import { fixture } from '../../support/fixtures.ts';
import { PlayerDriver } from '../../support/player.ts';
import { openPlayground } from '../../support/playground.ts';
import { waitUntilStill } from '../../support/scrolling.ts';
import { expect, test } from '../../support/test.ts';
import { PINNED_PHONE, SMALL_PHONE } from '../../support/windows.ts';

test('The server that took over is in view at the ending @phone', async ({ page }) => {
  await page.setViewportSize({ ...PINNED_PHONE, height: 520 });
  const player = await openPlayground(page, 'playground/#cluster=fci-4-4-third');
  await page.locator('[data-fault=site]').getByRole('link').first().press('Enter');
  await player.button(/^Skip to/).press('Enter');
  await player.expectEnding('restored');
  await expect(player.root.locator('.hidden-parts')).not.toBeEmpty();
  const owner = await player.root.getAttribute('data-owner');
  await expect(player.nodeBox(owner ?? '')).toBeInViewport({ ratio: 0.9 });
});

test.describe('On a small phone', () => {
  test.use({ viewport: SMALL_PHONE, reducedMotion: 'reduce' });

  for (const [slug, id, action, parts] of [
    ['manual-recovery', 'lcr', 'fail E', ['[data-part="E"]']],
    [
      'built-up-replication',
      'lcr',
      'suspend-copy SG1',
      [':is(.log-pile, .countable-logs)', '[data-term="copy queue"]'],
    ],
    ['several-figures', 'scc-storage', 'fail array', ['[data-part="E"]']],
  ] as const)
    test(`the result of "${action}" is in view @phone`, async ({ page }) => {
      await page.goto(fixture(slug));
      const player = new PlayerDriver(page, id);
      await player.inlineAction(action).press('Enter');
      await player.expectEnding();
      // The panel is fitted again in the next frames.
      await waitUntilStill(page);
      for (const part of parts)
        await expect(player.root.locator(part).first()).toBeInViewport({ ratio: 0.99 });
      if (id === 'scc-storage') await expect(player.root.locator('.hidden-parts')).toBeEmpty();
    });

  test('a diagram says that its disks are out of view @phone', async ({ page }) => {
    await page.setViewportSize({ ...SMALL_PHONE, height: 500 });
    await page.goto(fixture('several-figures'));
    const player = new PlayerDriver(page, 'two-of-each');
    await player.inlineAction('cut switch-1').press('Enter');
    await player.expectEnding();
    await expect(player.root.locator('.hidden-parts')).toContainText('disks');
  });
});
