import { finishedResults } from '../support/playground.ts';
import { expect, test } from '../support/test.ts';

test.use({ reducedMotion: 'reduce' });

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

test('On a phone, the diagram comes before the analysis, whose rows are conditional @phone', async ({
  page,
}) => {
  await page.goto('playground/#cluster=dag-2-2-first');
  await expect(page.locator('.single-failures th', { hasText: /first site/i })).toHaveText(/^If /);
  const diagram = await page.locator('.diagram-area').boundingBox();
  const summary = await page.locator('.analysis-summary').boundingBox();
  expect(diagram?.y).toBeLessThan(summary?.y ?? 0);
});

for (const [cluster, tags] of [
  ['dag-2-2-first', ''],
  ['dag-2-2-third', '@deep'],
  ['ag-2-2-second', '@deep'],
  ['ag-2-2-third', '@deep'],
])
  test(`During a run, the diagram of ${cluster} fits a typical phone, and any phone shows its witness @phone ${tags}`, async ({
    page,
  }) => {
    await page.setViewportSize({ width: 390, height: 664 });
    await page.goto(`playground/#cluster=${cluster}`);
    // The rows move until the verdict and the recommendations above them have arrived.
    await finishedResults(page);
    await page.locator('[data-fault="link"] a').tap();
    const area = page.locator('[data-full-screen] .diagram-area');
    await expect(page.locator('[data-ending]')).toBeVisible();
    await expect.poll(() => area.evaluate((root) => root.scrollHeight - root.clientHeight)).toBe(0);
    for (const width of [390, 360, 320]) {
      await page.setViewportSize({ width, height: 664 });
      const overflow = await area
        .locator('.cluster-diagram')
        .evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth);
      expect(overflow).toBe(0);
      for (const top of [0, 1_000]) {
        await area.evaluate((element, to) => element.scrollTo({ top: to }), top);
        await expect(area.locator('.witness-box')).toBeInViewport({ ratio: 0.99 });
      }
    }
  });
