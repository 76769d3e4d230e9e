import type { Page } from '@playwright/test';
import { advanceClock, installClock } from '../../support/clock.ts';
import { ExpectedRun } from '../../support/expected-run.ts';
import { tabTo } from '../../support/keyboard.ts';
import {
  ARTICLE_PATH,
  FIRST_SIMULATION_ID,
  PlayerDriver,
  openPlayer,
} from '../../support/player.ts';
import { expect, test } from '../../support/test.ts';
import { NARROW_PHONE } from '../../support/windows.ts';

const expected = ExpectedRun.of(FIRST_SIMULATION_ID, 'power-off NODE1');
const { keyMoments, ending } = expected;
const headlines = keyMoments.map(({ headline }) => headline);

/** Limits the loops that wait for an ending or for a healthy system. */
const MAX_SECONDS = 30;
const MAX_PRESSES = 12;

async function openWithClockPaused(page: Page, path: string, id?: string): Promise<PlayerDriver> {
  await installClock(page);
  await page.goto(path);
  const player = new PlayerDriver(page, id);
  await player.ready();
  await page.clock.pauseAt(Date.now() + 60_000);
  return player;
}

/** The panel shows a new run two animation frames after the diagram. */
const advanceToPanel = (page: Page): Promise<void> => page.clock.runFor(100);

/** Plays to the ending. Returns each different list of moments and size of the diagram on the way. */
async function watchToEnding(player: PlayerDriver) {
  const lists = new Set<string>();
  const sizes = new Set<string>();
  await player.expectState({ playing: true });
  await advanceToPanel(player.page);
  for (let second = 0; second < MAX_SECONDS; second += 1) {
    lists.add(
      await player.moments.evaluateAll((all) =>
        all.map((element) => element.querySelector('span')?.textContent).join(),
      ),
    );
    sizes.add(
      await player.diagram.evaluate(
        (element) => `${element.clientWidth} × ${element.clientHeight}`,
      ),
    );
    if (await player.ending.isVisible()) break;
    await advanceClock(player.page, 1_000);
  }
  return { lists: [...lists], sizes: [...sizes] };
}

const PLACES = [
  { name: 'In an article', path: ARTICLE_PATH, start: '.guess', tags: '@desktop @quick @content' },
  {
    name: 'In a single column',
    path: ARTICLE_PATH,
    start: '[data-press]',
    tags: '@phone',
    size: NARROW_PHONE,
  },
  { name: 'On the home page', path: './', start: '.guess', tags: '' },
  {
    name: 'In the playground',
    path: 'playground/',
    id: 'playground',
    start: '[data-press]',
    tags: '',
  },
  {
    name: 'In an embedded player',
    path: `embed/${FIRST_SIMULATION_ID}/`,
    start: '[data-start]',
    tags: '',
  },
];

for (const { name, path, id, start, tags, size } of PLACES)
  test(`${name}, key moments accumulate up to the ending, whose main button repairs the cluster ${tags}`, async ({
    page,
  }) => {
    if (size) await page.setViewportSize(size);
    const player = await openWithClockPaused(page, path, id);
    await page.locator(start).first().click();
    const failover = await watchToEnding(player);
    const lists = headlines.map((_, index) => headlines.slice(0, index + 1).join());
    // A list stands directly below the sentence, so it leaves the latest moment to it.
    const isList = (await player.narration.locator('.moment-list').count()) > 0;
    expect(failover.lists).toEqual(isList ? ['', ...lists] : lists);
    expect(failover.sizes, 'the diagram keeps its size').toHaveLength(1);
    await player.expectEnding('restored');
    await player.expectState({ service: 'online', owner: 'NODE2' });
    await expect(player.ending).toContainText(ending.cause);
    await expect(player.ending.locator('.run-warning')).toHaveText(ending.warning);
    for (const part of [player.ending.locator('.run-warning'), player.mainButton])
      await expect(part).toBeInViewport({ ratio: 0.99 });

    await expect(player.mainButton).toHaveAttribute('data-suggests', 'power-on NODE1');
    await advanceClock(page, 1_000);
    await player.mainButton.click();
    const repair = await watchToEnding(player);
    expect(repair.lists[0], 'a repair continues the list').toContain(headlines.at(-1));
    expect(repair.sizes).toEqual(failover.sizes);
    await player.expectEnding('repaired');
    await expect(player.ending.locator('.run-warning')).toHaveCount(0);
  });

test('In a low laptop window, the home page shows the whole result @desktop', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 600 });
  const player = await openWithClockPaused(page, './');
  await page.locator('.guess').first().click();
  await watchToEnding(player);
  for (const part of ['.status', '.diagram-area', '.key-moments', '.panel-text', '.run-action'])
    await expect(player.root.locator(part)).toBeInViewport({ ratio: 0.99 });
});

test('Where the list of moments does not fit, the markers stay and "Why?" has the list @phone', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const player = await openWithClockPaused(page, './');
  await page.locator('.guess').first().click();
  await watchToEnding(player);
  await expect(player.moments.first()).toBeHidden();
  await expect(player.root.locator('.moment-marker')).toHaveCount(keyMoments.length);
  await expect((await player.openReasons()).locator('.key-moments span')).toHaveText(headlines);
});

test('The home page has one pause control at a time', async ({ page }) => {
  const player = await openWithClockPaused(page, './');
  await expect(player.button(/^Pause/)).toHaveCount(1);
  await player.mainButton.press('Enter');
  await player.expectState({ playing: true });
  await expect(player.button(/^Pause/)).toHaveCount(1);
  await player.button('Skip to the result').press('Enter');
  await player.expectEnding();
  await expect(await player.tool(/^Pause/)).toHaveCount(1);
});

test('A late tap on Skip does not press the button that has replaced it', async ({ page }) => {
  const player = await openWithClockPaused(page, './');
  await player.mainButton.press('Enter');
  await player.button('Skip to the result').press('Enter');
  await player.mainButton.click({ force: true });
  await player.expectEnding('restored');
});

test('Pressing Enter on one button skips to each ending and leads from a failed log disk back to health @desktop', async ({
  page,
}) => {
  const player = await openWithClockPaused(page, 'embed/lcr/', 'lcr');
  await player.button('Fail log disk L').press('Enter');
  await tabTo(page, player.button('Skip to the result'), 'Shift+Tab');
  await page.keyboard.press('Enter');
  await player.expectEnding('down');
  const repairs: (string | null)[] = [];
  while (
    repairs.length < MAX_PRESSES &&
    (await player.narration.getAttribute('data-ending')) !== 'repaired'
  ) {
    repairs.push(await player.mainButton.getAttribute('data-suggests'));
    await page.keyboard.press('Enter');
    await expect(player.button('Skip to the result')).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(player.mainButton).toBeFocused();
  }
  await player.expectEnding('repaired');
  expect(repairs.slice(0, 2)).toEqual(['activate-copy SG1', 'repair L']);
});

test('The focus stays in the player when Skip gives way to an ending without a repair @desktop', async ({
  page,
}) => {
  const player = await openWithClockPaused(page, 'embed/dag/', 'dag');
  await player.part('DB1.MBX1').press('Enter');
  await player.partMenu.locator('[data-action="fail DB1.MBX1"]').press('Enter');
  await advanceToPanel(page);
  await player.button('Skip to the result').focus();
  await watchToEnding(player);
  await expect(player.root.locator(':focus')).toHaveCount(1);
});

test('Selecting a key moment explains it, and "Explain each step" walks through the full narration @desktop', async ({
  page,
}) => {
  const player = await openPlayer(page);
  await player.revealControls();
  await player.mainButton.press('Enter');
  await player.slider.press('End');
  for (const [index, { at }] of keyMoments.entries()) {
    const moment = player.moments.nth(index);
    await moment.press('Enter');
    await player.expectState({ instant: at, playing: false });
    await expect(moment).toHaveAttribute('aria-current', 'step');
    await expect(moment).toBeFocused();
    await expect(player.moments, 'the later moments stay').toHaveCount(keyMoments.length);
  }
  const { why } = expected.sentence('node-declared-down');
  await player.clickUntilVisible(player.moments.nth(1), player.narration.getByText(why));
  await expect(await player.openReasons()).toContainText(
    expected.sentence('node-powered-off').text,
  );
  await page.keyboard.press('Escape');
  await player.button('Back to the result').press('Enter');
  await player.expectState({ instant: expected.end });

  await player.explainEachStep();
  await expect(player.root.locator(':focus')).toHaveCount(1);
  for (const { text } of expected.narratedRun.timeline.captions) {
    await expect(player.sentence).toHaveText(`${text} Why?`);
    await player.button('Next step').press('Enter');
  }
  await player.expectEnding('restored');
});
