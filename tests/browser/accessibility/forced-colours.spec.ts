import { loadPlayer } from '../support/player.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { forcedColors: 'active', reducedMotion: 'reduce' } });

test('In forced-colours mode, status marks, borders and the focus outline stay visible @desktop', async ({
  page,
}) => {
  const player = await loadPlayer(page);
  await player.actionLink('power-off NODE1').click();
  await expect(player.root.locator('.moment-marker').first()).not.toHaveCSS('stroke', 'none');
  await player.explainEachStep();
  await player.expectState({ service: 'down' });

  const invisibleMarkCount = await player.root.evaluate((root) => {
    const canvas = getComputedStyle(root).backgroundColor;
    const isInvisible = (colour: string): boolean => colour === canvas || colour === 'none';
    const marks = [...root.querySelectorAll('.power-plug path, .user-group path, .segment rect')];
    return marks
      .filter((mark) => mark.getBoundingClientRect().width > 0)
      .map((mark) => getComputedStyle(mark))
      .filter(({ fill, stroke }) => isInvisible(fill) && isInvisible(stroke)).length;
  });
  expect(invisibleMarkCount, 'marks that have the background colour').toBe(0);
  const textColour = await player.root.evaluate((root) => getComputedStyle(root).color);
  const glyph = player.root.locator('.server-title .glyph').first();
  await expect(glyph).toHaveCSS('background-color', textColour);
  for (const [selector, edge] of [
    ['.disk-drive', 'border-top'],
    ['.disk-array', 'outline'],
    ['.resource-bar', 'border-top'],
    ['.round-button svg', 'border-top'],
  ] as const) {
    const element = player.root.locator(selector).first();
    await expect(element).not.toHaveCSS(`${edge}-style`, 'none');
    await expect(element).not.toHaveCSS(`${edge}-width`, '0px');
  }

  const playIcon = player.button('Play').locator('svg');
  await expect(playIcon).toHaveCSS('background-color', 'rgba(0, 0, 0, 0)');

  const next = player.button('Next step');
  await next.focus();
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.press('Tab');
  await expect(next).toBeFocused();
  await expect(next).not.toHaveCSS('outline-style', 'none');
});
