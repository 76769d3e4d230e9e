import { expect, test } from '../support/test.ts';

test('On a laptop, the playground shows its whole diagram, and its first result plays @desktop', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto('playground/');
  const player = page.locator('[data-simulation]');
  await expect(player).toHaveAttribute('data-ready', 'true');
  const edgeOf = (selector: string, edge: 'top' | 'bottom'): Promise<number> =>
    player
      .locator(selector)
      .evaluate((element, name) => Math.round(element.getBoundingClientRect()[name]), edge);
  expect(await edgeOf('.diagram-area', 'bottom')).toBeLessThanOrEqual(
    await edgeOf('.player-panel', 'top'),
  );
  await page.locator('[data-fault]').first().click();
  await expect(player).not.toHaveAttribute('data-phase', 'rest');
});
