import type { Locator, Page } from '@playwright/test';
import { openCase } from '../../figures/open-case.ts';
import { expectAccessible } from '../../support/accessibility.ts';
import { advanceClock, installClock } from '../../support/clock.ts';
import { FIXTURE_SITE_PATH } from '../../support/fixtures.ts';
import { scrollToAndMeasure, scrollWithGesture } from '../../support/scrolling.ts';
import { PlayerDriver } from '../../support/player.ts';
import { expectReadable, expectUsable } from '../../support/layout.ts';
import { expect, test } from '../../support/test.ts';
import { pressTool } from '../../support/tools.ts';
import { WITH_PANEL } from '../../support/windows.ts';

test.use(WITH_PANEL);
test.use({ contextOptions: { reducedMotion: 'reduce' } });

async function openFreeze(page: Page, fragment?: string) {
  const root = await openCase(page, 'freeze', fragment);
  const freeze = new PlayerDriver(page, 'freeze');
  return {
    freeze,
    narration: root.locator('.headline'),
    status: root.locator('.status'),
    durationSlider: root.getByRole('slider', { name: 'Freeze duration' }),
    heightOf: async () => (await root.boundingBox())?.height ?? 0,
  };
}

async function chooseTarget(root: Locator, name: string): Promise<void> {
  const target = root.getByRole('button', { name, exact: true });
  await root.getByRole('button', { name: 'More' }).press('Enter');
  await target.press('Enter');
  if (await target.isVisible()) await root.page().keyboard.press('Escape');
}

/** Checks the outcome of a 15 s freeze at a width of 320 px. */
async function expectFitsSmallPhone(page: Page, root: Locator): Promise<void> {
  const viewport = page.viewportSize();
  await page.setViewportSize({ width: 320, height: 640 });
  const overflowOf = (selector: string): Promise<number> =>
    root.locator(selector).evaluate((box) => box.scrollHeight - box.clientHeight);
  expect(await overflowOf('.explanation'), 'the explanation scrolls').toBeGreaterThan(1);
  expect(await overflowOf('.figure-note'), 'its heading stays in view').toBeLessThanOrEqual(1);
  await expect(root.getByText('clients had to reconnect')).toBeVisible();
  await expect(root.locator('.outcome-row > text')).toHaveText(['5 s', '10 s', '21 s', '70 s']);
  await expectReadable(page);
  await chooseTarget(root, 'Health check');
  const selected = root.locator('.outcome-row [data-current-zone="true"]');
  await expect(selected).toContainText('Writes pause');
  await chooseTarget(root, 'Server');
  if (viewport) await page.setViewportSize(viewport);
}

for (const deviceTag of ['@phone', '@desktop @deep'])
  test(`Freezing SQL1 for 25 s and then 15 s shows which timeout determines the outcome ${deviceTag}`, async ({
    page,
  }, { project }) => {
    const { freeze, narration, status, durationSlider, heightOf } = await openFreeze(page);
    await expect(narration).toHaveText('Which timeout takes the availability group offline?');
    await expectUsable(page, project);
    const heightAtRest = await heightOf();
    if (project.name === 'phone') expect(heightAtRest).toBeLessThanOrEqual(620);
    else await expect(freeze.root).toBeInViewport({ ratio: 1 });

    while (!(await narration.textContent())?.includes('determines the outcome'))
      await freeze.step();
    const height =
      (await freeze.root.getAttribute('data-full-screen')) === null
        ? heightAtRest
        : await heightOf();
    await expect(narration).toHaveText('The heartbeat timeout determines the outcome');
    await expect(status).toContainText('SQL2 takes over');
    await freeze.expectState({ service: 'online', owner: 'SQL2', playing: false });
    await expectUsable(page, project);

    await durationSlider.fill('15');
    await expect(narration).toHaveText('The lease timeout determines the outcome');
    await expect(status).toContainText('AG1 restarts on SQL1');
    const outcome = freeze.root.locator('.outcome-row [data-current-zone="true"]');
    await expect(outcome).toContainText('Restart');
    if (project.name === 'phone') await expectFitsSmallPhone(page, freeze.root);
    await durationSlider.press('End');
    const [handle = 0, tick = Infinity] = await freeze.root
      .locator('.figure-slider text, .outcome-row > text:last-child')
      .evaluateAll((labels) => labels.map((label) => label.getBoundingClientRect().x));
    expect(Math.abs(handle - tick), 'the handle is above the last tick').toBeLessThan(5);
    await expect(status).toContainText('SQL2 takes over');
    await chooseTarget(freeze.root, 'Health check');
    await expect(narration).toHaveText('The health check timeout determines the outcome');
    expect(await heightOf(), 'the simulation keeps its height').toBe(height);
    await expectAccessible(page, '#freeze');
  });

test('Play starts the race between the four timeouts', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await installClock(page);
  const { freeze } = await openFreeze(page);
  await page.clock.pauseAt(Date.now() + 60_000);
  const bars = (state: string): Locator =>
    freeze.root.locator(`.timeout-bar[data-state="${state}"]`);
  await expect(bars('ready')).toHaveCount(4);
  await freeze.button('Play').click();
  await advanceClock(page, 500);
  await expect(bars('running')).toHaveCount(4);
  await advanceClock(page, 20_000);
  await expect(bars('decisive')).toHaveAttribute('data-term', 'heartbeat timeout');
  await freeze.expectState({ owner: 'SQL2', playing: false });
});

test('The freeze duration slider can be dragged repeatedly with a mouse @desktop', async ({
  page,
}) => {
  const { narration, durationSlider } = await openFreeze(page);
  const drag = async (from: number, to: number): Promise<void> => {
    const { x, y, width, height } = await scrollToAndMeasure(durationSlider);
    // The track is inset by half the thumb's width at each end.
    const thumbCentreAt = (seconds: number): number => x + 26 + ((seconds - 5) / 65) * (width - 52);
    await page.mouse.move(thumbCentreAt(from), y + height / 2);
    await page.mouse.down();
    await page.mouse.move(thumbCentreAt((from + to) / 2), y + 2 * height, { steps: 4 });
    await page.mouse.move(thumbCentreAt(to), y + height / 2, { steps: 4 });
    await page.mouse.up();
    await expect(durationSlider).toHaveValue(String(to));
  };
  await drag(25, 40);
  await expect(narration).toHaveText('The heartbeat timeout determines the outcome');
  await drag(40, 7);
  await expect(narration).toHaveText('The result depends on when the freeze starts');
  expect(await page.evaluate(() => getSelection()?.toString())).toBe('');
});

test('A vertical swipe over the slider scrolls the page, and a horizontal swipe changes the duration @phone', async ({
  page,
}) => {
  const { narration, durationSlider } = await openFreeze(page);
  const cdpSession = await page.context().newCDPSession(page);
  const swipe = async (deltaX: number, deltaY: number): Promise<void> => {
    const { x, y, width, height } = await scrollToAndMeasure(durationSlider);
    const from = { x: x + width / 2, y: y + height / 2 };
    await cdpSession.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [from] });
    for (let step = 1; step <= 10; step += 1) {
      const point = { x: from.x + (deltaX * step) / 10, y: from.y + (deltaY * step) / 10 };
      await cdpSession.send('Input.dispatchTouchEvent', {
        type: 'touchMove',
        touchPoints: [point],
      });
    }
    await cdpSession.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  };
  const { y: before } = await scrollToAndMeasure(durationSlider);
  await scrollWithGesture(page, () => swipe(0, -200));
  expect((await durationSlider.boundingBox())?.y).toBeLessThan(before);
  await expect(durationSlider).toHaveValue('25');
  await expect(narration).toHaveText('Which timeout takes the availability group offline?');

  // The first touch may only stop the page's momentum scrolling.
  const swipeTo = (deltaX: number, expectedText: string): Promise<void> =>
    expect(async () => {
      await swipe(deltaX, 0);
      await expect(narration).toHaveText(expectedText, { timeout: 2_000 });
    }).toPass();
  await swipeTo(140, 'The heartbeat timeout determines the outcome');
  await swipeTo(-140, 'The result depends on when the freeze starts');
});

test('Play runs through a 25 s freeze and stops at the outcome @deep', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await installClock(page);
  const { freeze, narration } = await openFreeze(page);
  await page.clock.pauseAt(Date.now() + 60_000);
  await freeze.button('Play').click();
  await advanceClock(page, 5_000);
  await expect(freeze.button('Pause')).toBeVisible();
  await advanceClock(page, 15_000);
  await expect(narration).toHaveText('The heartbeat timeout determines the outcome');
  await expect(freeze.button('Play')).toBeVisible();
});

test('A share link restores the freeze duration and playback position, and Reset clears them', async ({
  page,
}) => {
  const { freeze, narration, durationSlider } = await openFreeze(
    page,
    'run=ag-three-replicas@2;at=70000;do=60201:hang+SQL1,72201:wake+SQL1',
  );
  await expect(durationSlider).toHaveValue('12');
  await expect(narration).toHaveText('The lease for AG1 expires while SQL1 is frozen');
  await durationSlider.fill('15');
  await pressTool(freeze.root, 'Share');
  await expect(page).not.toHaveURL(/72201/);
  await page.reload();
  await expect(narration).toHaveText('The lease timeout determines the outcome');
  await freeze.button('Previous step').press('Enter');
  await expect(narration).not.toHaveText('The lease timeout determines the outcome');
  await pressTool(freeze.root, 'Reset');
  await expect(narration).toHaveText('Which timeout takes the availability group offline?');
  await expect(durationSlider).toHaveValue('25');
});

test('Freezing SQL Server from the replica’s menu in the embedded simulation blocks writes', async ({
  page,
}, { project }) => {
  await page.goto(`${FIXTURE_SITE_PATH}embed/ag-three-replicas/`);
  const player = new PlayerDriver(page, 'ag-three-replicas');
  await player.ready();
  const status = player.root.locator('.status');
  await expect(status).toContainText('AG1 accepts writes');
  await player.part('SQL1').click();
  await player.button('Freeze SQL Server on SQL1').click();
  await player.explainEachStep();
  await expect(status).toContainText('Writes are unavailable');
  await expect(player.diagram).toHaveAccessibleName(/SQL1: primary, unresponsive/);
  await expectUsable(page, project);
  await expectAccessible(page);
});
