import type { Locator } from '@playwright/test';
import { fixture } from '../../support/fixtures.ts';
import { openSheetIfPinned } from '../../support/pinned.ts';
import { openPlayground, resultOf } from '../../support/playground.ts';
import { openArticle } from '../../support/reading.ts';
import {
  centre,
  expectAboveSheet,
  expectBackAt,
  leaveSheet,
  sheetOf,
} from '../../support/sheet.ts';
import { expect, test } from '../../support/test.ts';
import { pressTool } from '../../support/tools.ts';
import { LOW_PHONE, PINNED_PHONE } from '../../support/windows.ts';

test.use({ reducedMotion: 'reduce', fullFrameRate: true });

const SMALLEST_PINNED = { width: 360, height: 640 };
const TABLET = { width: 820, height: 1100 };

/** Lists the essential parts of the open figure that are missing, cut off or off the screen. */
function hiddenPartsOf(root: Locator): Promise<readonly string[]> {
  return root.evaluate((figure) => {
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
      return height === 0 || top < -1 || bottom > limit + 1 || isCut;
    });
  });
}

/** Expects the open figure to be whole and equally high now, and at both ends of its timeline. */
async function expectRunToFit(root: Locator, name: string): Promise<void> {
  expect.soft(await hiddenPartsOf(root), name).toEqual([]);
  const timeline = root.getByRole('slider', { name: 'Timeline' });
  if ((await timeline.count()) === 0) return;
  const { width, height } = (await root.boundingBox()) ?? {};
  for (const key of ['Home', 'End']) {
    await timeline.press(key);
    expect.soft(await hiddenPartsOf(root), `${name}, after ${key}`).toEqual([]);
    expect.soft(await root.boundingBox(), `${name}, after ${key}`).toMatchObject({ width, height });
  }
}

/** The merge check has each article in one window, and the deep suite has it in all of them. */
const MAIN_WINDOWS = {
  'several-figures': LOW_PHONE,
  'built-up-replication': SMALLEST_PINNED,
  'manual-recovery': LOW_PHONE,
  'adjusted-figures': TABLET,
};

for (const [slug, mainWindow] of Object.entries(MAIN_WINDOWS))
  for (const viewport of [LOW_PHONE, SMALLEST_PINNED, TABLET])
    test(`Every action in ${slug} fits ${viewport.width}×${viewport.height}, and closing returns to it @phone ${viewport === mainWindow ? '' : '@deep'}`, async ({
      page,
    }) => {
      await page.setViewportSize(viewport);
      await page.goto(fixture(slug));
      const sheet = sheetOf(page);
      const controls = await page.locator('.scene-text .do:not(.predict *)').all();
      expect(controls).not.toEqual([]);
      for (const control of controls) {
        const name = await control.innerText();
        const figure = page.locator(
          `#${await control.getAttribute('data-figure-id')} [data-ready]`,
        );
        const top = await centre(control);
        await control.press('Enter');
        await expect(page.locator('[aria-busy="true"]')).toHaveCount(0);
        if ((await sheet.count()) > 0) {
          await expect(sheet).toHaveAttribute('data-ready', 'true');
          await expectRunToFit(sheet, name);
          if (viewport === TABLET) await expectAboveSheet(control);
          await sheet.locator('.back-to-text').press('Enter');
          await expectBackAt(control, top);
          continue;
        }
        // A figure whose diagram is on screen stays in the page.
        await expect(figure, name).toBeInViewport({ ratio: 0.99 });
        await openSheetIfPinned(figure);
        if ((await figure.and(page.locator('[data-simulation]').or(sheet)).count()) > 0)
          await expectRunToFit(figure, name);
        await leaveSheet(page);
        await expect(control, name).toBeInViewport();
      }
    });

for (const [slug, id] of [
  ['opening-quiz', 'scc-two-nodes'],
  ['built-up-replication', 'lcr'],
] as const)
  test(`Every start button of ${id} fits 360×640 @phone`, async ({ page }) => {
    await page.setViewportSize(SMALLEST_PINNED);
    const { root } = await openArticle(page, slug, id);
    await openSheetIfPinned(root);
    const buttons = await root.locator('[data-start]:visible').all();
    expect(buttons).not.toEqual([]);
    for (const button of buttons) {
      const name = await button.innerText();
      await button.press('Enter');
      await expect(root.locator('[data-ending]')).toBeVisible();
      await expectRunToFit(root, name);
      await pressTool(root, 'Reset');
    }
  });

test('The sheet of a cluster with three nodes shows its shared disks @phone', async ({ page }) => {
  await page.setViewportSize(PINNED_PHONE);
  await page.goto(fixture('several-figures'));
  await page.locator('.do[data-figure-id="three-nodes"]').dispatchEvent('click');
  await openSheetIfPinned(page.locator('[data-simulation="three-nodes"]'));
  await expect(sheetOf(page).locator('[data-ending]')).toBeVisible();
  await expectRunToFit(sheetOf(page), 'three-nodes');
  await expect(sheetOf(page).locator('.disk-array')).toBeInViewport({ ratio: 1 });
});

test('Two sites whose servers have long names fit 390×664 @phone', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const player = await openPlayground(
    page,
    'playground/#cluster=ag-LON+PROD+SQL+02,LON+SQL+01-MAN+SQL+DR1.async.novote-first',
  );
  await resultOf(page, 'server', 'LON-PROD-SQL-02').getByRole('link').tap();
  await player.expectEnding('restored');
  expect(await hiddenPartsOf(player.root)).toEqual([]);
});
