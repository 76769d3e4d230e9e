import { expectAccessible } from '../support/accessibility.ts';
import { expect, test } from '../support/test.ts';

test('An anchor on the guide’s first page leads to its subject @desktop', async ({ page }) => {
  for (const [anchor, target] of [
    ['scenarios', 'scenarios/'],
    ['component-Votes', 'components/votes/'],
    ['action-hang', 'actions/#action-hang'],
    ['reading-outage', 'readings/#reading-outage'],
  ]) {
    await page.goto(`authors/#${anchor}`, { waitUntil: 'commit' });
    await page.waitForURL(new RegExp(`/authors/${target}$`));
  }
});

test('An author opens a component by keyboard and runs its example @desktop', async ({ page }) => {
  await page.goto('authors/');
  const navigation = page.locator('main .guide-pages');
  await navigation.locator('summary').first().press('Enter');
  await navigation.locator('[href$="/do/"]').press('Enter');
  await expect(page.locator('.code pre')).toContainText('<Do action="power-off NODE1">');
  const simulation = page.locator('[data-simulation]');
  await expect(simulation).toHaveAttribute('data-ready', 'true');
  await expectAccessible(page);
  await page.locator('.do').press('Enter');
  await expect(simulation).not.toHaveAttribute('data-phase', 'rest');
});
