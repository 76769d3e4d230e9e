import { expectAccessible } from '../../support/accessibility.ts';
import { expectNothingClipped, expectReadable } from '../../support/layout.ts';
import { loadPlayer } from '../../support/player.ts';
import { expect, test } from '../../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

test('The reader cuts the site link, sees a tally for each site and reconnects it', async ({
  page,
}) => {
  const player = await loadPlayer(page, 'embed/two-sites/');
  await player.part('link').click();
  await player.partMenu.getByRole('button', { name: /^Disconnect/ }).click();
  await player.slider.press('End');
  await expect(player.diagram.locator('.vote-tally')).toContainText(['3 of 5', '2 of 5']);
  for (const side of [0, 1]) {
    const site = await player.diagram.locator('.mapped-site').nth(side).boundingBox();
    const tally = await player.diagram.locator('.vote-tally').nth(side).boundingBox();
    if (!site || !tally) throw new Error(`Side ${side} is not drawn.`);
    expect(tally.y).toBeGreaterThan(site.y + site.height);
    expect(Math.abs(tally.x - site.x)).toBeLessThan(site.width / 4);
  }
  await expectReadable(page);
  await expectNothingClipped(page);
  await expectAccessible(page);
  await player.part('link').press('Enter');
  await player.partMenu.getByRole('button', { name: /^Reconnect/ }).press('Enter');
  await expect(player.part('link')).toHaveAttribute('data-connected', 'true');
});

test('At 390 px, the arrow keys reach all eight nodes, and a site can be failed @desktop', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const player = await loadPlayer(page, 'playground/#cluster=ag-4-4-third');
  await expect(player.nodeBox('SQL8')).toBeVisible();
  await player.part('site-1').focus();
  const reached = new Set<string | null>();
  const focused = page.locator(':focus');
  for (let presses = 0; presses < 70 && !reached.has('SQL8'); presses += 1) {
    await page.keyboard.press('ArrowRight');
    reached.add(await focused.getAttribute('data-part'));
  }
  expect([...reached].filter((id) => /^(SQL\d|link|site-2)$/.test(id ?? ''))).toHaveLength(10);
  await expect(focused).toBeInViewport();
  await player.part('site-1').press('Enter');
  await player.partMenu.getByRole('button', { name: /^Power off/ }).press('Enter');
  await expect(player.diagram.locator('[data-failed] [data-power="false"]')).toHaveCount(4);
});
