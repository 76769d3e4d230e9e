import { advanceClock } from '../../support/clock.ts';
import { FAILOVER } from '../../support/expected-run.ts';
import { tabTo } from '../../support/keyboard.ts';
import {
  loadPausedPlayer,
  loadPlayer,
  PLAYER_PATH,
  type PlayerDriver,
} from '../../support/player.ts';
import { expect, test } from '../../support/test.ts';
import { NARROW_PHONE } from '../../support/windows.ts';

const { keyMoments, ending } = FAILOVER;
const headlines = keyMoments.map(({ headline }) => headline);

/** Limits the loops that wait for an ending or for a healthy system. */
const MAX_SECONDS = 30;
const MAX_PRESSES = 12;

/** The panel shows a new run two animation frames after the diagram. */
const PANEL_DELAY_MS = 100;

/** Plays to the ending. Returns each different list of moments and size of the diagram on the way. */
async function watchToEnding(player: PlayerDriver) {
  const lists = new Set<string>();
  const sizes = new Set<string>();
  await player.expectState({ playing: true });
  await player.page.clock.runFor(PANEL_DELAY_MS);
  for (let second = 0; second < MAX_SECONDS; second += 1) {
    const { list, size } = await player.root.evaluate((root) => {
      const moments = root.querySelectorAll(
        '.player-panel .key-moments:not(.popover *) [data-reached="true"] > *',
      );
      const diagram = root.querySelector('.cluster-diagram');
      return {
        list: [...moments].map((moment) => moment.querySelector('span')?.textContent).join(),
        size: `${diagram?.clientWidth} × ${diagram?.clientHeight}`,
      };
    });
    lists.add(list);
    sizes.add(size);
    if (await player.ending.isVisible()) break;
    await advanceClock(player.page, 1_000);
  }
  return { lists: [...lists], sizes: [...sizes] };
}

for (const [name, path, start, tags] of [
  ['In an article', PLAYER_PATH, '.guess', '@desktop @quick'],
  ['In a single column', PLAYER_PATH, '[data-press]', '@phone'],
  ['On the home page', './', '.guess', ''],
  ['In the playground', 'playground/', '[data-press]', ''],
  ['In an embedded player', 'embed/scc-two-nodes/', '[data-start]', '@deep'],
] as const)
  test(`${name}, key moments accumulate up to the ending, whose main button repairs the cluster ${tags}`, async ({
    page,
  }) => {
    if (tags === '@phone') await page.setViewportSize(NARROW_PHONE);
    const player = await loadPausedPlayer(page, path);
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
  const player = await loadPausedPlayer(page, './');
  await page.locator('.guess').first().click();
  await watchToEnding(player);
  for (const part of ['.status', '.diagram-area', '.key-moments', '.panel-text', '.run-action'])
    await expect(player.root.locator(part)).toBeInViewport({ ratio: 0.99 });
});

test('Where the list of moments does not fit, the markers stay and "Why?" has the list @phone', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const player = await loadPausedPlayer(page, './');
  await page.locator('.guess').first().click();
  await watchToEnding(player);
  await expect(player.moments.first()).toBeHidden();
  await expect(player.root.locator('.moment-marker')).toHaveCount(keyMoments.length);
  await expect((await player.openReasons()).locator('.key-moments span')).toHaveText(headlines);
});

test('The home page has one pause control at a time, and ignores a late click on Skip', async ({
  page,
}) => {
  const player = await loadPausedPlayer(page, './');
  await expect(player.button(/^Pause/)).toHaveCount(1);
  await player.mainButton.press('Enter');
  await player.expectState({ playing: true });
  await expect(player.button(/^Pause/)).toHaveCount(1);
  await player.button('Skip to the result').press('Enter');
  await player.mainButton.click({ force: true });
  await player.expectEnding('restored');
  await expect(await player.tool(/^Pause/)).toHaveCount(1);
});

test('Pressing Enter on one button skips to each ending and leads from a failed log disk back to health @desktop', async ({
  page,
}) => {
  const player = await loadPausedPlayer(page, 'embed/lcr/');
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
  const player = await loadPausedPlayer(page, 'embed/dag/');
  await player.part('DB1.MBX1').press('Enter');
  await player.partMenu.locator('[data-action="fail DB1.MBX1"]').press('Enter');
  await page.clock.runFor(PANEL_DELAY_MS);
  await player.button('Skip to the result').focus();
  await watchToEnding(player);
  await expect(player.root.locator(':focus')).toHaveCount(1);
});

test('After a fire, the main button starts again and the focus stays in the player @desktop', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const player = await loadPlayer(page, 'embed/scr-site-lost/');
  await player.mainButton.press('Enter');
  await player.expectEnding('down');
  await player.mainButton.press('Enter');
  await player.expectState({ service: 'online', owner: 'STANDBY' });
  await player.mainButton.press('Enter');
  await player.expectState({ owner: 'SERVER1', phase: 'rest', playing: false });
  await expect(player.root.locator(':focus')).toHaveCount(1);
});

test('Selecting a key moment explains it, and "Explain each step" walks through the full narration @desktop', async ({
  page,
}) => {
  const player = await loadPlayer(page);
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
  const { why } = FAILOVER.sentence('node-declared-down');
  await player.clickUntilVisible(player.moments.nth(1), player.narration.getByText(why));
  await expect(await player.openReasons()).toContainText(
    FAILOVER.sentence('node-powered-off').text,
  );
  await page.keyboard.press('Escape');
  await player.button('Back to the result').press('Enter');
  await player.expectState({ instant: FAILOVER.end });

  await player.explainEachStep();
  await expect(player.root.locator(':focus')).toHaveCount(1);
  for (const { text } of FAILOVER.narratedRun.timeline.captions) {
    await expect(player.sentence).toHaveText(`${text} Why?`);
    await player.button('Next step').press('Enter');
  }
  await player.expectEnding('restored');
});
