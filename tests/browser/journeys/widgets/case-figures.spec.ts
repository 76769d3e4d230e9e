// The heartbeat, redelivery and damage figures, which each compare two cases under one control.
import type { Locator } from '@playwright/test';
import { expectAccessible } from '../../support/accessibility.ts';
import { scrollToAndMeasure, scrollToReadingLine } from '../../support/scrolling.ts';
import { expect, test } from '../../support/test.ts';
import { openSheetIfPinned } from '../../support/pinned.ts';

const SCC = 'articles/single-copy-clusters/';
const LCR = 'articles/local-continuous-replication/';

const tonesOf = (figure: Locator): Promise<(string | undefined)[]> =>
  figure.locator('.case-verdict').evaluateAll((all) => all.map(({ dataset }) => dataset['tone']));

async function centreOf(part: Locator): Promise<number> {
  const { x = NaN, width = NaN } = (await part.boundingBox()) ?? {};
  return x + width / 2;
}

test('Each paragraph selects the state that it describes @desktop', async ({ page }) => {
  for (const [path, id, attribute] of [
    [SCC, 'heartbeats', 'threshold'],
    [LCR, 'redelivery', 'step'],
    [LCR, 'damage', 'moment'],
  ] as const) {
    if (!page.url().endsWith(path)) await page.goto(path);
    const cases = page.locator(`#${id} .cases`);
    const button = `.do[data-figure-id="${id}"]`;
    const settings = new Set<string>();
    for (const paragraph of await page.locator(`p:has(${button})`).all()) {
      const action = await paragraph.locator(button).first().getAttribute('data-do');
      const setting = String(JSON.parse(action ?? '')[attribute]);
      settings.add(setting);
      await scrollToReadingLine(paragraph);
      await expect(cases).toHaveAttribute('data-setting', setting);
      await expect(cases).toBeVisible();
    }
    expect(settings.size, `the states of ${id}`).toBeGreaterThan(1);
  }
});

for (const [width, height, colorScheme] of [
  [1024, 600, 'light'],
  [390, 664, 'dark'],
] as const)
  test.describe(`At ${width}×${height} in the ${colorScheme} theme`, () => {
    test.use({ viewport: { width, height }, colorScheme });

    test('A reader moves the heartbeat deadline by keyboard, on one screen', async ({ page }) => {
      await page.goto(`${SCC}#heartbeats`);
      const figure = page.locator('#heartbeats [data-ready="true"]');
      await openSheetIfPinned(figure);
      await figure.getByRole('slider').press('End');
      await scrollToAndMeasure(figure);
      const before = await figure.evaluate((element) => element.scrollHeight);
      for (const [key, setting, tone] of [
        ['Home', '2', 'failed'],
        ['End', '10', 'online'],
      ] as const) {
        await figure.getByRole('slider').press(key);
        await expect(figure.locator('.cases')).toHaveAttribute('data-setting', setting);
        expect(await tonesOf(figure)).toEqual(['pending', tone]);
        const deadline = await centreOf(figure.locator('.heartbeat-row line').first());
        expect(await centreOf(figure.locator('.slider-handle'))).toBeCloseTo(deadline, 0);
        await expect(figure).toHaveJSProperty('clientHeight', before);
      }
      await expect(figure).toBeInViewport({ ratio: 0.99 });
      await expectAccessible(page, '#heartbeats');
    });

    for (const [id, tonesByStep] of [
      ['redelivery', ['pending,pending', 'failed,failed', 'online,failed']],
      ['damage', ['online,online', 'failed,failed', 'online,failed']],
    ] as const)
      test(`A reader steps through the ${id} figure by keyboard, on one screen`, async ({
        page,
      }) => {
        await page.goto(`${LCR}#${id}`);
        const figure = page.locator(`#${id} [data-ready="true"]`);
        await scrollToAndMeasure(figure);
        const before = await figure.evaluate((element) => element.scrollHeight);
        for (const [step, tones] of tonesByStep.entries()) {
          await figure.getByRole('button').nth(step).press('Enter');
          await expect.poll(async () => (await tonesOf(figure)).join()).toBe(tones);
          await expect(figure).toHaveJSProperty('clientHeight', before);
        }
        await expect(figure).toBeInViewport({ ratio: 0.99 });
        await expectAccessible(page, `#${id}`);
      });
  });
