// Behaviour that only one concept figure has. `figures/every-figure.spec.ts` checks the rest.
import type { Locator } from '@playwright/test';
import { expectParts, openCase, readState, readToEnd } from '../../figures/open-case.ts';
import { fitProblemsOf } from '../../support/pinned.ts';
import { scrollToAndMeasure } from '../../support/scrolling.ts';
import { expect, test } from '../../support/test.ts';
import { PINNED_PHONE } from '../../support/windows.ts';

test.use({ reducedMotion: 'reduce', fullFrameRate: true });

async function centreOf(part: Locator): Promise<number> {
  const { x = NaN, width = NaN } = (await part.boundingBox()) ?? {};
  return x + width / 2;
}

test('Halving the repair time halves the magnified outage, and a shorter MTBF adds outages @desktop', async ({
  page,
}) => {
  const outage = (await openCase(page, 'uptime-strip', '')).locator('.magnified-outage');
  const width = async () => Number.parseFloat((await outage.getAttribute('width')) ?? '');
  await readState(page, 1);
  const widthOfAnHour = await width();
  await page.getByRole('button', { name: 'select state 2' }).press('Enter');
  await expect.poll(width).toBeCloseTo(widthOfAnHour / 2);
  await page.getByRole('slider', { name: 'Time between failures' }).press('Home');
  await expect(page.locator('.uptime-outage')).toHaveCount(52);
});

test('The failure stays under the pointer while it is dragged @desktop', async ({ page }) => {
  const figure = await openCase(page, 'recovery-timeline');
  const handle = figure.locator('.plot-handle');
  await figure.getByRole('slider').fill('12');
  const { x, y, width } = await scrollToAndMeasure(handle);
  await page.mouse.move(x + width / 2, y + 10);
  await page.mouse.down();
  await page.mouse.move(x + width / 2 - 170, y + 10, { steps: 4 });
  await expect(figure.locator('.case-verdict').first()).toHaveAttribute('data-tone', 'online');
  await page.mouse.up();
  expect(Math.abs((await centreOf(handle)) - (x + width / 2 - 170))).toBeLessThan(6);
});

test('A finger can drag the failure to the end of the day @phone', async ({ page }) => {
  const figure = await openCase(page, 'recovery-timeline');
  const { x, y, width } = await scrollToAndMeasure(figure.locator('.plot-handle'));
  const session = await page.context().newCDPSession(page);
  const start = x + width / 2;
  const rightEdge = await page.evaluate(() => innerWidth - 1);
  for (const share of [0, 0.25, 0.5, 1])
    await session.send('Input.dispatchTouchEvent', {
      type: share === 0 ? 'touchStart' : 'touchMove',
      touchPoints: [{ x: start + share * (rightEdge - start), y: y + 14 }],
    });
  await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await expect(figure.getByRole('slider')).toHaveValue('24');
});

for (const deviceTag of ['@desktop', '@phone'])
  test(`The heartbeat slider’s handle is under the deadline ${deviceTag}`, async ({ page }) => {
    const figure = await openCase(page, 'heartbeats');
    if (deviceTag === '@phone') await page.locator('.open-sheet').press('Enter');
    for (const [key, setting] of Object.entries({ End: '10', Home: '2' })) {
      await figure.getByRole('slider').press(key);
      await expectParts(figure, { '.cases': { setting } });
      const deadline = await centreOf(figure.locator('.heartbeat-row line').first());
      expect(await centreOf(figure.locator('.slider-handle'))).toBeCloseTo(deadline, 0);
    }
  });

test('Screen readers hear both verdicts of a takeover rule', async ({ page }) => {
  const figure = await openCase(page, 'takeover');
  await figure.locator('.segments button').last().press('Enter');
  await expectParts(figure, { '.shared-disk': { writers: '1 1' } });
  for (const verdict of await figure.locator('.case-verdict > :first-child b').allTextContents())
    await expect(figure.getByRole('status')).toContainText(verdict.slice('✓ '.length));
});

for (const deviceTag of ['@desktop', '@phone'])
  test(`A spare’s switch responds to every click on one spot ${deviceTag}`, async ({ page }) => {
    const figure = await openCase(page, 'protection');
    for (const [index, designs] of [
      ['scc', 'one-server', 'scc'],
      ['ccr', 'scc', 'ccr'],
    ].entries()) {
      const control = figure.getByRole('switch').nth(index);
      await control.hover();
      const box = await control.boundingBox();
      for (const [click, setting] of designs.entries()) {
        await page.mouse.down({ clickCount: click + 1 });
        await page.mouse.up({ clickCount: click + 1 });
        await expectParts(figure, { '.cases': { setting } });
        expect(await control.boundingBox()).toEqual(box);
      }
    }
  });

test('The pinned checkpoint figure offers every failure, at any time @phone', async ({ page }) => {
  await page.setViewportSize(PINNED_PHONE);
  const figure = await openCase(page, 'checkpoint', '');
  await readState(page, 0);
  for (const [index, place] of ['memory log', 'log', 'log file', ''].entries()) {
    const failure = figure.locator('.segments button').nth(index);
    await expect(failure).toBeInViewport({ ratio: 0.9 });
    await failure.click();
    await expectParts(figure, { '[data-draft]:not(:has([data-colour="lost"]))': { place } });
    expect(await fitProblemsOf(page.locator('#checkpoint'))).toEqual([]);
  }
  await page.locator('.open-sheet').press('Enter');
  await figure.getByRole('slider').press('End');
  await expect(figure.locator('[data-draft][data-place="file"]')).toBeVisible();
  await expect(figure.getByRole('status').locator('[data-tone="failed"]')).toBeVisible();
});

test('A reader follows one change, and fails each disk @desktop', async ({ page }) => {
  const figure = await openCase(page, 'one-change');
  const slider = figure.getByRole('slider');
  const status = figure.getByRole('status');
  await test.step('an arrow key moves one step, and a drag can stop between two', async () => {
    await slider.press('Home');
    for (const after of ['close', 'copy', 'inspect', 'replay']) {
      await slider.press('ArrowRight');
      await expect(figure.locator(`[data-after="${after}"]`)).toBeVisible();
    }
    // The replay is the last part of the bar.
    await slider.fill('0.99');
    await expect(figure.locator('[data-after="inspect"] .replayed-draft .draft')).toBeVisible();
  });

  await test.step('only a log disk that fails early loses the draft', async () => {
    const buttons = figure.locator('.draft-actions button');
    await slider.press('Home');
    for (const [button, holds, tone] of [
      [1, 'database', 'online'],
      [0, 'logs', 'failed'],
    ] as const) {
      await buttons.nth(button).press('Enter');
      await expectParts(figure, { '[data-holds]:has([data-variant="failed"])': { holds } });
      await buttons.last().press('Enter');
      await expect(figure.locator('.replayed-draft > *')).toBeVisible();
      await expect(status).toHaveAttribute('data-tone', tone);
    }
    await figure.getByRole('slider', { name: 'Disk fails at' }).press('End');
    await expect(status).toHaveAttribute('data-tone', 'online');
  });

  await test.step('the text then takes the figure back, and adds the queues', async () => {
    await readToEnd(page);
    await readState(page, 3);
    await expect(figure.locator('[data-queue]')).toHaveText([/0$/, /1$/]);
  });
});

test('The replay lag slider does not reveal a deletion that the text withholds', async ({
  page,
}) => {
  const figure = await openCase(page, 'replay-lag', '');
  await readState(page, 2);
  await figure.getByRole('slider').press('End');
  await expectParts(figure, { '.case-verdict': 1, '[data-tone="failed"]': 0 });
});
