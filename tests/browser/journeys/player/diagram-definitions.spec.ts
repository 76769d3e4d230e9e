import type { Page } from '@playwright/test';
import { loadPlayer } from '../../support/player.ts';
import { expect, test } from '../../support/test.ts';

async function openDiagram(page: Page, scenario: string) {
  const player = await loadPlayer(page, `embed/${scenario}/`);
  const area = player.root.getByRole('group', { name: /^Diagram/ });
  return { player, area, tooltip: area.locator('.part-definition') };
}

test('Pointing at a part, or reaching it by keyboard, highlights and defines it without moving anything @desktop', async ({
  page,
}) => {
  const { player, area, tooltip } = await openDiagram(page, 'scc-two-nodes');
  const disk = area.locator('[data-part="Q"]');
  const layout = () => Promise.all([player.root.boundingBox(), disk.boundingBox()]);
  const before = await layout();
  await disk.hover();
  await expect(tooltip).toContainText('The quorum disk');
  await expect(tooltip).toBeInViewport({ ratio: 1 });
  await expect(disk.locator('b').first()).toHaveCSS('background-color', 'rgb(255, 234, 148)');
  expect(await layout()).toEqual(before);
  await page.mouse.move(0, 0);
  await expect(tooltip).toBeEmpty();

  await page.keyboard.press('Tab');
  await expect(area).toBeFocused();
  await expect(tooltip).not.toBeEmpty();
  const focusPart = (selector: string) =>
    expect(async () => {
      await page.keyboard.press('ArrowRight');
      expect(await area.locator(`${selector}:focus`).count()).toBe(1);
    }).toPass({ intervals: [0] });
  await focusPart('[data-plug][data-part="NODE2"]');
  await page.keyboard.press('Space');
  await expect(player.nodeBox('NODE2')).toHaveAttribute('data-power', 'false');
  await focusPart('.server-title[data-part="NODE1"]');
  await expect(tooltip).toContainText('A node is a server');
  await page.keyboard.press('Enter');
  await expect(player.button('Freeze NODE1')).toBeVisible();
});

test('Tapping a part highlights and defines it @phone', async ({ page }) => {
  const { area, tooltip } = await openDiagram(page, 'ccr');
  const hub = area.locator('[data-term="hub transport"]');
  await hub.tap();
  await expect(tooltip).toContainText('Hub Transport');
  await expect(tooltip).toBeInViewport({ ratio: 1 });
  await expect(hub.locator('b').first()).toHaveCSS('background-color', 'rgb(255, 234, 148)');
});
