import { advanceClock, installClock } from '../../support/clock.ts';
import { holdScripts } from '../../support/delay-scripts.ts';
import { fixture } from '../../support/fixtures.ts';
import { openPlayerWithClockPaused, PlayerDriver } from '../../support/player.ts';
import { openQuizArticle } from '../../support/reading.ts';
import { waitUntilStill } from '../../support/scrolling.ts';
import {
  backButtonOf,
  centre,
  expectAboveSheet,
  expectBackAt,
  distantActionOf,
  sheetOf,
} from '../../support/sheet.ts';
import { expect, test } from '../../support/test.ts';
import { setTextSize } from '../../support/text-size.ts';
import { NARROW_PHONE, LANDSCAPE_TABLET, LOW_PHONE, SMALL_PHONE } from '../../support/windows.ts';

/** The opening player does not fit this window, so it plays in a sheet. */
const LOW_WINDOW = { ...SMALL_PHONE, height: 540 };

const ARTICLE = fixture('opening-quiz');
const POWER_OFF_NODE1 = 'power-off NODE1';
const SHARED_RUN = '#run=scc-two-nodes@2;at=61000;do=60201:power-off+NODE1';

test.use({ viewport: LOW_PHONE });

test('An action opens its player over the article, and Back returns to the action @phone', async ({
  page,
}) => {
  await installClock(page);
  const player = await openQuizArticle(page);
  const play = distantActionOf(page);
  const top = await centre(play);
  await play.tap();
  await expect(page.getByRole('dialog')).toHaveAttribute('data-simulation', player.id);
  await expect(player.root).toBeFocused();
  for (const part of [player.diagram, player.narration, player.button('Pause')])
    await expect(part).toBeInViewport({ ratio: 0.99 });
  await advanceClock(page, 13_000);
  await player.expectState({ service: 'online', owner: 'NODE2', playing: false });
  await page.goBack();
  await expectBackAt(play, top);
  await expect(page.locator('[inert]')).toHaveCount(0);
});

test('Dragging the handle or the status band down closes the sheet, as Back does @phone', async ({
  page,
}) => {
  const player = await openQuizArticle(page);
  const play = distantActionOf(page);
  const session = await page.context().newCDPSession(page);
  const drag = async (fromTop: number, distance: number): Promise<void> => {
    const y = ((await player.root.boundingBox())?.y ?? 0) + fromTop;
    for (let step = 0; step <= 4; step += 1)
      await session.send('Input.dispatchTouchEvent', {
        type: step === 0 ? 'touchStart' : 'touchMove',
        touchPoints: [{ x: 195, y: y + (distance * step) / 4 }],
      });
    await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  };
  for (const [grip, fromTop] of Object.entries({ handle: 7, 'status band': 36 }))
    await test.step(`the ${grip}`, async () => {
      const top = await centre(play);
      await play.press('Enter');
      const box = await sheetOf(page).boundingBox();
      await drag(fromTop, 40);
      await expect.poll(() => sheetOf(page).boundingBox(), 'a short drag').toEqual(box);
      await drag(fromTop, 160);
      await expectBackAt(play, top);
      await expect(player.root).toHaveCSS('translate', 'none');
      expect(await page.evaluate(() => history.state?.sheetUrl)).toBeUndefined();
    });
});

test('Escape closes a panel and then the player, which pauses @phone', async ({ page }) => {
  await page.setViewportSize(LOW_WINDOW);
  const player = await openQuizArticle(page);
  await page.locator('.guess').first().press('Enter');
  const watch = page.locator('.quiz-run');
  await expect(watch).toBeInViewport({ ratio: 0.99 });
  await waitUntilStill(page);
  const top = await centre(watch);
  await watch.press('Enter');
  await player.button('More').press('Enter');
  await player.eventsButton.press('Enter');
  await expect(player.log).toBeFocused();
  const [log, panel] = await Promise.all([
    player.log.boundingBox(),
    player.narration.boundingBox(),
  ]);
  expect(log?.y, 'the log covers the panel').toBeLessThanOrEqual(panel?.y ?? 0);
  await page.keyboard.press('Escape');
  await expect(player.button('More')).toBeFocused();
  await player.button('Play').press('Enter');
  await page.keyboard.press('Escape');
  await expectBackAt(watch, top);
  await player.expectState({ playing: false });
});

test('In a low window, a diagram part opens the player with its actions, and rotating keeps the run @phone', async ({
  page,
}) => {
  await page.setViewportSize(LOW_WINDOW);
  const player = await openQuizArticle(page);
  await player.part('NODE2').tap();
  await expect(player.partMenu).toHaveAccessibleName('NODE2');
  await player.part('NODE1').press('Enter');
  await player.partMenu.locator(`[data-action="${POWER_OFF_NODE1}"]`).press('Enter');
  await page.setViewportSize({ width: 844, height: 390 });
  await player.expectState({ service: 'down', playing: true });
  for (const part of [player.diagram, player.narration, backButtonOf(page)])
    await expect(part).toBeInViewport({ ratio: 0.99 });
  await backButtonOf(page).press('Enter');
  await expect(sheetOf(page)).toHaveCount(0);
  await expect(player.root).toBeInViewport();
});

test('A double tap before hydration opens the player at once and performs one action @phone', async ({
  page,
}) => {
  const release = await holdScripts(page);
  await page.goto(ARTICLE, { waitUntil: 'commit' });
  const player = new PlayerDriver(page, 'scc-two-nodes');
  const link = distantActionOf(page);
  await expect(page.getByRole('contentinfo')).toBeAttached();
  const top = await centre(link);
  const { x = 0 } = (await link.boundingBox()) ?? {};
  for (let tap = 0; tap < 2; tap += 1) await page.touchscreen.tap(x + 20, top + 10);
  await expect(player.diagram).toBeInViewport({ ratio: 0.99 });
  release();
  await player.expectState({ ready: true, service: 'down', playing: true });
  await expect(player.root.locator('.popover')).toHaveCount(0);
  await backButtonOf(page).press('Enter');
  await expectBackAt(link, top);
});

test('In a low window, a share link opens the player without a history entry, and closing shows the figure @phone', async ({
  page,
}) => {
  await page.setViewportSize(SMALL_PHONE);
  await page.goto(ARTICLE);
  const entries = await page.evaluate(() => history.length);
  await page.evaluate((fragment) => location.replace(fragment), SHARED_RUN);
  await page.reload();
  const player = new PlayerDriver(page, 'scc-two-nodes');
  await player.expectState({ service: 'down', instant: 61_000 });
  await expect(sheetOf(page)).toHaveCount(1);
  expect(await page.evaluate(() => history.length)).toBe(entries);
  const title = await player.root.evaluate((root) => getComputedStyle(root, '::before').content);
  for (const name of (await page.title()).split(' · ')) expect(title).toContain(name);
  await backButtonOf(page).tap();
  await expect(page).toHaveURL(ARTICLE);
  await expect(player.diagram).toBeInViewport({ ratio: 0.99 });
});

test('With 200% text, the player scrolls below its pinned buttons @phone', async ({ page }) => {
  const player = await openQuizArticle(page);
  await setTextSize(page, '200%');
  await player.inlineAction(POWER_OFF_NODE1).tap();
  await player.button('More').scrollIntoViewIfNeeded();
  for (const name of ['More', 'Back to the text', 'Pause', 'Previous step', 'Next step'])
    await expect(player.button(name)).toBeInViewport({ ratio: 0.99 });
  await player.button('Pause').tap();
  await player.expectState({ playing: false });
  expect(await player.root.evaluate((root) => root.scrollWidth)).toBe(390);
});

test('A concept figure opens below its sentence, and a tap on the text closes it @phone', async ({
  page,
}) => {
  await page.setViewportSize(NARROW_PHONE);
  await page.goto(fixture('adjusted-figures'));
  const link = page.locator('.do[data-figure-id="uptime-strip"]').last();
  const top = await centre(link);
  await link.tap();
  await expect(sheetOf(page)).toHaveAttribute('data-ready', 'true');
  await expectAboveSheet(link);
  await page.touchscreen.tap(5, 5);
  await expectBackAt(link, top);
});

test('An action link and a share link open a player that has no box in the page @phone', async ({
  page,
}) => {
  await page.setViewportSize(LANDSCAPE_TABLET);
  const player = await openQuizArticle(page);
  await page.evaluate(() => {
    const styles = new CSSStyleSheet();
    styles.replaceSync('[data-simulation]:not([data-full-screen]) { display: none }');
    document.adoptedStyleSheets.push(styles);
  });
  await player.inlineAction(POWER_OFF_NODE1).press('Enter');
  await backButtonOf(page).press('Enter');
  await expect(player.root).toBeHidden();
  await page.evaluate((fragment) => location.replace(fragment), SHARED_RUN);
  await expect(player.diagram).toBeInViewport({ ratio: 0.99 });
});

test('A short sheet shows the whole diagram while its run plays @phone', async ({ page }) => {
  await page.setViewportSize(SMALL_PHONE);
  const player = await openPlayerWithClockPaused(page, openQuizArticle);
  await player.inlineAction(POWER_OFF_NODE1).press('Enter');
  await advanceClock(page, 7_000);
  await player.expectState({ owner: 'NODE2', playing: true });
  await expect(sheetOf(page).locator('.disk-array')).toBeInViewport({ ratio: 0.99 });
});

test('The playground’s first screen offers the failures @phone', async ({ page }) => {
  await page.goto('playground/');
  await expect(page.locator('[data-opens=actions]')).toBeInViewport({ ratio: 0.99 });
});
