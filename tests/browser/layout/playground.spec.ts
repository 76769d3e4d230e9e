import { findHiddenLabels } from '../support/hidden-labels.ts';
import { finishedResults, openPlayground, resultOf } from '../support/playground.ts';
import { expect, test } from '../support/test.ts';

test.use({ reducedMotion: 'reduce' });

/** A lower stack leaves out some of its labels. */
const LABELLED_STACK_PX = 68;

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

test('On a laptop, a DAG in two sites shows its failed server and its logs @desktop', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  for (const [cluster, server] of [
    ['dag-3-3-first', 'MBX6'],
    ['dag-3-3-first', 'MBX1'],
    ['dag-2-2-first', 'MBX1'],
  ] as const)
    await test.step(`${server} fails in ${cluster}`, async () => {
      const player = await openPlayground(page, `playground/#cluster=${cluster}`);
      await finishedResults(page);
      await resultOf(page, 'server', server).getByRole('link').press('Enter');
      await player.expectEnding();
      await expect(player.nodeBox(server)).toBeInViewport({ ratio: 1 });
      await expect.poll(() => findHiddenLabels(player.nodeBox(server))).toEqual([]);
      // MBX6 has no active copy, so its failure opens no database.
      if (server === 'MBX6') return;
      const stack = await player.nodeBox(server).locator('.copy-data').boundingBox();
      expect(stack?.height).toBeGreaterThanOrEqual(LABELLED_STACK_PX);
    });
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
