import type { Locator, Page } from '@playwright/test';
import { expectAccessible } from '../support/accessibility.ts';
import { advanceClock, installClock } from '../support/clock.ts';
import { scrollToAndMeasure, scrollWithGesture } from '../support/scrolling.ts';
import { PlayerDriver } from '../support/player.ts';
import { expectReadable, expectUsable } from '../support/layout.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

async function openFreeze(page: Page, fragment = '') {
  await page.goto(`articles/why-did-my-availability-group-fail-over/${fragment}`);
  const freeze = new PlayerDriver(page, 'ag-three-replicas');
  await freeze.ready();
  const { root } = freeze;
  return {
    freeze,
    told: root.locator('.what'),
    status: root.locator('.status'),
    length: root.getByRole('slider', { name: 'Freeze duration' }),
    heightOf: async () => (await root.boundingBox())?.height ?? 0,
  };
}

/** Checks the outcome of a 15 s freeze at a width of 320 px. */
async function expectFitsSmallPhone(page: Page, root: Locator): Promise<void> {
  const viewport = page.viewportSize();
  await page.setViewportSize({ width: 320, height: 640 });
  const overflowOf = (selector: string): Promise<number> =>
    root.locator(selector).evaluate((box) => box.scrollHeight - box.clientHeight);
  expect(await overflowOf('.why'), 'the explanation scrolls').toBeGreaterThan(1);
  expect(await overflowOf('.freeze-narration'), 'its heading stays in view').toBeLessThanOrEqual(1);
  await expect(root.getByText('all clients were disconnected')).toBeVisible();
  await expectReadable(page);
  await root.getByRole('button', { name: 'Health check', exact: true }).click();
  const selected = root.locator('.zones [data-here="true"]');
  await expect(selected.locator('text:visible'), 'the longest label that fits').toHaveText('pause');
  await root.getByRole('button', { name: 'Server', exact: true }).click();
  if (viewport) await page.setViewportSize(viewport);
}

for (const deviceTag of ['@phone', '@desktop @deep'])
  test(`Freezing SQL1 for 25 s and then 15 s shows which timeout determines the outcome ${deviceTag}`, async ({
    page,
  }, { project }) => {
    const { freeze, told, status, length, heightOf } = await openFreeze(page);
    await expect(told).toHaveText('Which timeout takes the group offline?');
    await expectUsable(page, project);
    const height = await heightOf();
    if (project.name === 'phone') expect(height).toBeLessThanOrEqual(620);
    else await expect(freeze.root).toBeInViewport({ ratio: 1 });

    await expect(freeze.button('Server')).toHaveAttribute('aria-pressed', 'true');
    await expect(async () => {
      await freeze.button('Next step').click();
      await expect(told).toHaveText('The heartbeat threshold determines the outcome', {
        timeout: 100,
      });
    }).toPass();
    await expect(status).toContainText('SQL2 takes over');
    await freeze.expectState({ service: 'online', owner: 'SQL2', playing: false });
    await expectUsable(page, project);

    await length.fill('15');
    await expect(told).toHaveText('The lease timeout determines the outcome');
    await expect(status).toContainText('AG1 restarts on SQL1');
    const outcome = freeze.root.locator('.zones [data-here="true"]');
    const range = await outcome.locator('rect').boundingBox();
    const label = await outcome.locator('text:visible').boundingBox();
    expect(label?.x, 'the label is on its own range').toBeGreaterThan(range?.x ?? Infinity);
    if (project.name === 'phone') await expectFitsSmallPhone(page, freeze.root);
    await length.press('End');
    await expect(status).toContainText('SQL2 takes over');
    await freeze.button('Health check').press('Enter');
    await expect(told).toHaveText('The health check timeout determines the outcome');
    expect(await heightOf(), 'no button has moved').toBe(height);
    await expectAccessible(page, '[data-simulation="ag-three-replicas"]');
  });

test('The freeze duration slider can be dragged repeatedly with a mouse @desktop', async ({
  page,
}) => {
  const { told, length } = await openFreeze(page);
  const drag = async (from: number, to: number): Promise<void> => {
    const { x, y, width, height } = await scrollToAndMeasure(length);
    // The track is inset by half the thumb's width at each end.
    const middleAt = (seconds: number): number => x + 28 + ((seconds - 5) / 55) * (width - 56);
    await page.mouse.move(middleAt(from), y + height / 2);
    await page.mouse.down();
    await page.mouse.move(middleAt((from + to) / 2), y + 2 * height, { steps: 4 });
    await page.mouse.move(middleAt(to), y + height / 2, { steps: 4 });
    await page.mouse.up();
    await expect(length).toHaveValue(String(to));
  };
  await drag(25, 40);
  await expect(told).toHaveText('The heartbeat threshold determines the outcome');
  await drag(40, 7);
  await expect(told).toHaveText('The result depends on when the freeze starts');
  expect(await page.evaluate(() => getSelection()?.toString())).toBe('');
});

test('A vertical swipe over the slider scrolls the page, and a horizontal swipe changes the duration @phone', async ({
  page,
}) => {
  const { told, length } = await openFreeze(page);
  const touch = await page.context().newCDPSession(page);
  const swipe = async (across: number, down: number): Promise<void> => {
    const { x, y, width, height } = await scrollToAndMeasure(length);
    const from = { x: x + width / 2, y: y + height / 2 };
    await touch.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [from] });
    for (let step = 1; step <= 10; step += 1) {
      const point = { x: from.x + (across * step) / 10, y: from.y + (down * step) / 10 };
      await touch.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [point] });
    }
    await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  };
  const { y: before } = await scrollToAndMeasure(length);
  await scrollWithGesture(page, () => swipe(0, -200));
  expect((await length.boundingBox())?.y).toBeLessThan(before);
  await expect(length).toHaveValue('25');
  await expect(told).toHaveText('Which timeout takes the group offline?');

  // The first touch may only stop the page's momentum scrolling.
  const swipeTo = (across: number, words: string): Promise<void> =>
    expect(async () => {
      await swipe(across, 0);
      await expect(told).toHaveText(words, { timeout: 2_000 });
    }).toPass();
  await swipeTo(140, 'The heartbeat threshold determines the outcome');
  await swipeTo(-140, 'The result depends on when the freeze starts');
});

test('Play runs through a 25 s freeze and stops at the outcome @deep', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await installClock(page);
  const { freeze, told } = await openFreeze(page);
  await page.clock.pauseAt(Date.now() + 60_000);
  await freeze.button('Play').click();
  await advanceClock(page, 15_000);
  await expect(freeze.button('Pause')).toBeVisible();
  await advanceClock(page, 15_000);
  await expect(told).toHaveText('The heartbeat threshold determines the outcome');
  await expect(freeze.button('Play')).toBeVisible();
});

test('A share link restores the freeze duration and playback position', async ({ page }) => {
  const { told, length } = await openFreeze(
    page,
    '#run=ag-three-replicas@1;at=70000;do=60201:hang+SQL1,72201:wake+SQL1',
  );
  await expect(length).toHaveValue('12');
  await expect(told).toHaveText('The lease for AG1 expires while SQL1 is frozen');
});

test('Freezing SQL Server from the replica’s menu in the embedded simulation blocks writes', async ({
  page,
}, { project }) => {
  await page.goto('embed/ag-three-replicas/');
  const player = new PlayerDriver(page, 'ag-three-replicas');
  await player.ready();
  const status = player.root.locator('.status');
  await expect(status).toContainText('AG1 accepts writes');
  await player.root.locator('.replica[data-part="SQL1"]').click();
  await player.button('Freeze SQL Server on SQL1').click();
  await expect(status).toContainText('Writes are unavailable');
  await expect(player.root.getByRole('img')).toHaveAccessibleName(/SQL1: unresponsive/);
  await expectUsable(page, project);
  await expectAccessible(page);
});
