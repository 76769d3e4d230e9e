import { expectAccessible } from '../../support/accessibility.ts';
import { paragraphWithTerm } from '../../support/paragraphs.ts';
import { scrollToReadingLine } from '../../support/scrolling.ts';
import { expect, test } from '../../support/test.ts';

const CCR = 'articles/cluster-continuous-replication/';
const SCR = 'articles/standby-continuous-replication/';
const FIGURES = [
  { path: CCR, id: 'mount-dial', key: 'Enter', tone: 'pending', rows: 4 },
  { path: CCR, id: 'divergence', key: 'End', tone: 'failed', rows: 11 },
  { path: SCR, id: 'replay-lag', key: 'Home', tone: 'failed', rows: 9 },
  { path: SCR, id: 'slow-link', key: 'ArrowRight', tone: 'failed', rows: 12 },
];

test.use({ contextOptions: { reducedMotion: 'reduce' } });

for (const { path, id, key, tone, rows } of FIGURES) {
  test(`The keyboard changes the verdict of ${id}, and print lists every result @desktop`, async ({
    page,
  }) => {
    await page.goto(`${path}#${id}`);
    const figure = page.locator(`#${id} [data-ready="true"]`);
    await expect(figure).toBeVisible();
    const verdicts = figure.locator('.frame-verdicts');
    const before = await verdicts.textContent();
    await figure.locator('input, .segments button').last().press(key);
    await expect(verdicts).not.toHaveText(before ?? '');
    await expect(verdicts.locator(`[data-tone="${tone}"]`)).toBeVisible();
    await expectAccessible(page, `#${id}`);
    await page.emulateMedia({ media: 'print' });
    await expect(figure.getByRole('img')).toBeVisible();
    await expect(page.locator(`#${id} tbody tr:visible`)).toHaveCount(rows);
  });
}

test('CCR’s votes stay hidden until the text introduces the witness @desktop', async ({ page }) => {
  await page.goto(CCR);
  const player = page.locator('[data-simulation="ccr"][data-ready="true"]');
  await scrollToReadingLine(paragraphWithTerm(page, 'file-share-witness'));
  await expect(player.locator('.quorum-row')).toHaveCSS('opacity', '1');
  await scrollToReadingLine(paragraphWithTerm(page, 'log-shipping'));
  await expect(player.locator('.quorum-row')).toHaveCSS('opacity', '0');
});

for (const [width, height] of [
  [1024, 600],
  [1366, 650],
  [1280, 800],
] as const)
  test(`At ${width}×${height}, all five designs and their control are in view @desktop`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await page.goto(SCR);
    const figure = page.locator('#one-failure [data-ready="true"]');
    await scrollToReadingLine(page.locator('p:has([data-selects-state="one-failure"])').last());
    await expect(figure.locator('.cases')).toHaveAttribute('data-setting', 'mailbox-purged');
    for (const part of ['.cases', '.segments'])
      await expect(figure.locator(part)).toBeInViewport({ ratio: 0.99 });
  });

test.describe('without JavaScript', () => {
  // A browser with JavaScript disabled refuses the page's script preloads.
  test.use({ javaScriptEnabled: false, expectedErrors: [/^failed: \S+\.js csp$/] });

  test('Each CCR and SCR figure has its drawing and every result @phone', async ({ page }) => {
    for (const { path, id, rows } of FIGURES) {
      await page.goto(`${path}#${id}`);
      await expect(page.locator(`#${id}`).getByRole('img')).toBeVisible();
      await expect(page.locator(`#${id} tbody tr:visible`)).toHaveCount(rows);
    }
  });
});
