import { openWithChecks } from '../articles/open-with-checks.ts';
import { fixture } from '../support/fixtures.ts';
import { loadPlayer } from '../support/player.ts';
import { scrollToReadingLine } from '../support/scrolling.ts';
import { expect, test } from '../support/test.ts';
import { LANDSCAPE_TABLET, NARROW_PHONE, SMALL_PHONE } from '../support/windows.ts';

test.use({ reducedMotion: 'reduce', fullFrameRate: true });

const SMALLEST = { width: 1024, height: 600 };
const NARROWEST = { width: 896, height: 688 };
const NOTCH_PX = 100;

// These are the windows that the sweep of the published articles leaves out.
for (const [slug, tags, ...sizes] of [
  [
    'quiz-per-design',
    '@desktop',
    NARROWEST,
    { width: 1366, height: 768 },
    { width: 2560, height: 1400 },
  ],
  ['tall-figures', '@desktop', { width: 1440, height: 900 }, { width: 1280, height: 600 }],
  ['mixed-blocks', '@phone', SMALL_PHONE, NARROW_PHONE],
  ['mixed-blocks', '@desktop @deep', LANDSCAPE_TABLET, { width: 1366, height: 550 }],
] as const)
  test(`In ${slug}, the result of every action fits other windows ${tags}`, async ({ page }) => {
    await page.setViewportSize(sizes[0]);
    await openWithChecks(page, fixture(slug));
    for (const size of sizes) {
      await page.setViewportSize(size);
      expect(await page.evaluate(() => window.sweep.pressActions())).toEqual([]);
    }
  });

test('A low laptop window shows all four servers and all four timeouts @desktop', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 600 });
  await page.goto(fixture('tall-figures'));
  for (const [id, parts] of [
    ['dag-two-sites', '.server-title'],
    ['ag-three-replicas', '.timeout-bar'],
  ]) {
    await scrollToReadingLine(page.locator(`.scene:has(#${id}) h2`));
    const shown = page.locator(`#${id} .simulation .diagram-area ${parts}`);
    await expect(shown).toHaveCount(4);
    for (const part of await shown.all()) await expect(part).toBeInViewport({ ratio: 0.95 });
  }
});

test('The stage does not trap the wheel, and keeps its lesser tools in the smallest window @desktop', async ({
  page,
}) => {
  const player = await loadPlayer(page, fixture('mixed-blocks'));
  const figure = page.locator(`figure#${player.id}`);

  await test.step('every wheel notch over the stage scrolls the page', async () => {
    const scrollPosition = (): Promise<number> => page.evaluate(() => scrollY);
    for (const size of [{ width: 1440, height: 900 }, NARROWEST, SMALLEST]) {
      await page.setViewportSize(size);
      const stage = await figure.boundingBox();
      for (let notch = 1; notch < 10; notch += 2) {
        await page.mouse.move((stage?.x ?? 0) + 100, (size.height * notch) / 10);
        const before = await scrollPosition();
        await page.mouse.wheel(0, NOTCH_PX);
        await expect.poll(scrollPosition).toBeGreaterThanOrEqual(before + NOTCH_PX - 1);
      }
      await page.evaluate(() => scrollTo(0, 0));
    }
  });

  await test.step('the caption, the legend and the static version are reachable', async () => {
    await expect(await player.tool('Share')).toBeInViewport();
    await expect(figure.locator('.more-panel .diagram-legend')).toBeInViewport();
    await figure.locator('.more-panel .static-version').click();
    await expect(figure.locator('.static-run:target')).toBeInViewport();
    await expect(figure.locator('.more-panel')).toBeHidden();
    await figure.locator('.static-run:target .transcript li').last().scrollIntoViewIfNeeded();
    const close = figure.locator('.close-static-run');
    await expect(close).toBeInViewport();
    await close.press('Enter');
    await expect(figure.locator('.static-run:visible')).toHaveCount(0);
    await expect(figure.locator('.diagram-area').first()).toBeInViewport();
  });
});
