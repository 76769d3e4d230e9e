import type { Locator } from '@playwright/test';
import {
  backButtonOf,
  centre,
  expectAboveSheet,
  expectBackAt,
  sheetOf,
  leaveSheet,
} from '../../support/sheet.ts';
import { expect, test } from '../../support/test.ts';
import { pressTool } from '../../support/tools.ts';
import { waitForSimulation } from '../../support/wait-for-simulation.ts';
import { openSheetIfPinned } from '../../support/pinned.ts';
import { LOW_PHONE } from '../../support/windows.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const CORE_ARTICLES = [
  'high-availability-fundamentals',
  'local-continuous-replication',
  'single-copy-clusters',
];
const OTHER_PARTS = ['cluster-continuous-replication', 'standby-continuous-replication'];
const TABLET = { width: 820, height: 1100 };

/** Lists the essential parts of the open figure that are missing, cut off or off the screen. */
function hiddenPartsOf(root: Locator, mayScroll: boolean): Promise<readonly string[]> {
  return root.evaluate((figure, diagramMayScroll) => {
    const isPlayer = figure.matches('[data-simulation]');
    const required = isPlayer
      ? ['.status', '.diagram-area', '.headline:not([hidden] *)', '.play']
      : ['[role="status"], .status', '.cluster-diagram, .cases, .frame-picture, .draft-picture'];
    if (figure.matches('[data-full-screen]')) required.push('.back-to-text');
    const offered = ['.panel-text', '.player-panel .main-action'].filter((selector) =>
      figure.querySelector(selector),
    );
    return [...required, ...offered].filter((selector) => {
      const part = figure.querySelector(selector);
      if (!part) return true;
      const { top, bottom, height } = part.getBoundingClientRect();
      const limit = part.closest('.player-panel')?.getBoundingClientRect().bottom ?? innerHeight;
      const isCut = selector === '.diagram-area' && part.scrollHeight > part.clientHeight + 1;
      return height === 0 || top < -1 || bottom > limit + 1 || (isCut && !diagramMayScroll);
    });
  }, mayScroll);
}

/** Expects the open figure to be whole and equally high now, and at both ends of its timeline. */
async function expectRunToFit(root: Locator, name: string, mayScroll: boolean): Promise<void> {
  expect.soft(await hiddenPartsOf(root, mayScroll), name).toEqual([]);
  const timeline = root.getByRole('slider', { name: 'Timeline' });
  if ((await timeline.count()) === 0) return;
  const box = await root.boundingBox();
  for (const key of ['Home', 'End']) {
    await timeline.press(key);
    expect.soft(await hiddenPartsOf(root, mayScroll), `${name}, after ${key}`).toEqual([]);
    expect.soft(await root.boundingBox(), `${name}, after ${key}`).toEqual(box);
  }
}

for (const article of [...CORE_ARTICLES, ...OTHER_PARTS])
  for (const viewport of [
    LOW_PHONE,
    { width: 390, height: 664 },
    { width: 360, height: 640 },
    TABLET,
  ]) {
    const isCore = CORE_ARTICLES.includes(article);
    const deepTag = isCore && viewport.width !== 390 ? '' : ' @deep';
    test(`Every action in ${article} fits ${viewport.width}×${viewport.height}, and closing returns to it @phone${deepTag}`, async ({
      page,
    }) => {
      await page.setViewportSize(viewport);
      await page.goto(`articles/${article}/`);
      const root = sheetOf(page);
      const controls = await page
        .locator('.scene-text [data-do]:not(:empty, .predict *):visible')
        .all();
      expect(controls).not.toEqual([]);
      for (const control of controls) {
        const name = await control.innerText();
        const top = await centre(control);
        await control.press('Enter');
        await expect(page.locator('[aria-busy="true"]')).toHaveCount(0);
        // A figure whose diagram is on screen stays in the page.
        if ((await root.count()) === 0) {
          const figure = page.locator(
            `#${await control.getAttribute('data-figure-id')} [data-ready]`,
          );
          await expect(figure, name).toBeInViewport({ ratio: 0.99 });
          await openSheetIfPinned(figure);
          if ((await root.count()) > 0) {
            await expectRunToFit(root, name, !isCore);
            await leaveSheet(page);
            await expect(control, name).toBeInViewport();
          } else if ((await figure.getAttribute('data-simulation')) !== null)
            await expectRunToFit(figure, name, false);
          continue;
        }
        await expect(root).toHaveAttribute('data-ready', 'true');
        await expectRunToFit(root, name, !isCore);
        if (viewport === TABLET) await expectAboveSheet(control);
        await backButtonOf(page).press('Enter');
        await expectBackAt(control, top);
        // Closing restores the position again on the next frame, which would undo the next scroll.
        await page.evaluate(() => new Promise(requestAnimationFrame));
      }
    });
  }

for (const article of CORE_ARTICLES)
  test(`Every start button in ${article} fits 360×640 @phone`, async ({ page }) => {
    await page.setViewportSize({ width: 360, height: 640 });
    await page.goto(`articles/${article}/`);
    const ids = await page
      .locator('[data-simulation]:visible')
      .evaluateAll((roots) => roots.map((root) => root.dataset['simulation'] ?? ''));
    expect(ids).not.toEqual([]);
    for (const id of ids) {
      await waitForSimulation(page, id);
      const root = page.locator(`[data-simulation="${id}"]`);
      await openSheetIfPinned(root);
      for (const button of await root.locator('[data-start]:visible').all()) {
        const name = `${id}: ${await button.innerText()}`;
        await button.press('Enter');
        await expect(root.locator('[data-ending]')).toBeVisible();
        await expectRunToFit(root, name, false);
        await pressTool(root, 'Reset');
      }
      await leaveSheet(page);
    }
  });

test('The sheet of a cluster with three nodes shows its shared disks @phone', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('articles/patch-night/');
  await page.locator('.do[data-figure-id="failback"]').first().dispatchEvent('click');
  await expect(sheetOf(page).locator('[data-ending]')).toBeVisible();
  await expectRunToFit(sheetOf(page), 'failback', false);
  await expect(sheetOf(page).locator('.disk-array')).toBeInViewport({ ratio: 1 });
});
