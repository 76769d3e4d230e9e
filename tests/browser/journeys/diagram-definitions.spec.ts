import type { Page } from '@playwright/test';
import { PlayerDriver } from '../support/player.ts';
import { expect, test } from '../support/test.ts';

async function openDiagram(page: Page, scenario: string) {
  await page.goto(`embed/${scenario}/`);
  const player = new PlayerDriver(page, scenario);
  await player.ready();
  const area = player.root.getByRole('group', { name: /^Diagram/ });
  return { player, area, tooltip: area.locator('.part-definition') };
}

test('Pointing at a part, or reaching it by keyboard, outlines and defines it without moving anything @desktop', async ({
  page,
}) => {
  const { player, area, tooltip } = await openDiagram(page, 'scc-two-nodes');
  const disk = area.locator('[data-disk="Q"]');
  const layout = () => Promise.all([player.root.boundingBox(), disk.boundingBox()]);
  const before = await layout();
  await disk.hover();
  await expect(tooltip).toContainText('The quorum disk');
  await expect(tooltip).toBeInViewport({ ratio: 1 });
  await expect(disk).toHaveCSS('outline-style', 'solid');
  expect(await layout()).toEqual(before);
  await page.mouse.move(0, 0);
  await expect(tooltip).toBeEmpty();

  await page.keyboard.press('Tab');
  await expect(area).toBeFocused();
  await expect(tooltip).toContainText('This network connects clients');
  await page.keyboard.press('ArrowRight');
  await expect(tooltip).toContainText('A node is a server');
  await page.keyboard.press('Enter');
  await expect(player.button('Freeze NODE1')).toBeVisible();
});

test('Tapping a part outlines and defines it @phone', async ({ page }) => {
  const { area, tooltip } = await openDiagram(page, 'ccr');
  const queue = area.locator('[data-term="copy queue"]');
  await queue.tap();
  await expect(tooltip).toContainText('closed logs that are waiting to be copied');
  await expect(tooltip).toBeInViewport({ ratio: 1 });
  await expect(queue).toHaveCSS('outline-style', 'solid');
});
