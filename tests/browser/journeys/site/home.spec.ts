import type { Locator } from '@playwright/test';
import { loadPlayer } from '../../support/player.ts';
import { downtimeShownIn } from '../../support/durations.ts';
import { ExpectedRun } from '../../support/expected-run.ts';
import { expect, test } from '../../support/test.ts';
import { pressTool } from '../../support/tools.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** The visible height on an 844 px phone, excluding the browser's toolbars. */
const VISIBLE_HEIGHT = 664;
const POWER_OFF_LABEL = 'Power off NODE1';
/** The quiz answer that the tests select. Every answer starts the same run, which powers off NODE1. */
const GUESS = '5 s';

const bottomOf = (element: Locator): Promise<number> =>
  element.evaluate((node) => node.getBoundingClientRect().bottom);

test('Answering the opening quiz on a phone starts the outage, and the correct answer appears after recovery @phone', async ({
  page,
}) => {
  const player = await loadPlayer(page, './');
  await expect(player.root).toContainText('Mail is online');
  const button = player.button(GUESS);
  expect(await bottomOf(button)).toBeLessThanOrEqual(VISIBLE_HEIGHT);
  const playerBox = await player.root.boundingBox();

  await button.tap();
  await player.expectEnding('restored');
  expect(await bottomOf(player.mainButton)).toBeLessThanOrEqual(VISIBLE_HEIGHT);
  await player.explainEachStep();
  await player.expectState({ service: 'down', owner: 'NODE1' });
  await expect(player.root).toContainText('Mail is down');
  await expect(button).toBeHidden();
  const next = player.button('Next step');

  const startLink = page.locator('.home > .primary:visible');
  const clippedHeight = (): Promise<number> =>
    player.narration.evaluate((narration) =>
      Math.max(
        ...[narration, ...narration.querySelectorAll('.explanation')].map(
          ({ scrollHeight, clientHeight }) => scrollHeight - clientHeight,
        ),
      ),
    );
  while (await next.isEnabled()) {
    expect((await player.root.boundingBox())?.height).toBe(playerBox?.height);
    expect(await clippedHeight(), 'the whole caption is visible').toBe(0);
    await player.step();
  }
  await player.expectState({ service: 'online', owner: 'NODE2' });
  const answer = player.ending.locator('.quiz-answer');
  await expect(answer).toContainText(await downtimeShownIn(player.root));
  await expect(answer).toContainText(/\s5\ss/);
  expect(await clippedHeight(), 'the whole result is visible').toBe(0);
  await player.clickUntilVisible(startLink, page.locator('.article-head'));
});

test('The question and its answers are on the first screen of a small phone in both orientations @phone', async ({
  page,
}) => {
  await page.goto('./');
  for (const viewport of [
    { width: 360, height: 640 },
    { width: 640, height: 360 },
    { width: 844, height: 340 },
  ]) {
    await page.setViewportSize(viewport);
    for (const part of ['.panel-prompt .headline', '.guesses'])
      await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 });
  }
});

test('Without a guess, the ending gives the downtime and links to the first article @phone', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: VISIBLE_HEIGHT });
  const player = await loadPlayer(page, './');
  await page.evaluate(() => scrollTo(0, 0));
  await player.clickUntilVisible(player.mainButton, player.ending);
  await expect(player.sentence).toContainText(await downtimeShownIn(player.root));
  expect(
    await bottomOf(page.locator('.home > .start')),
    'no stub of the top button is left',
  ).toBeLessThanOrEqual(await bottomOf(page.locator('.site-header')));
  await player.clickUntilVisible(
    player.narration.locator('.read-on'),
    page.locator('.article-head'),
  );
});

test('A guess is pinned on the timeline until Reset, and points past its end if it is too long', async ({
  page,
}) => {
  const player = await loadPlayer(page, './');
  const pin = player.root.locator('.timeline-pin');
  for (const [guess, isMarked] of [
    [GUESS, 'true'],
    ['1 h', 'false'],
  ] as const) {
    await player.button(guess).press('Enter');
    await expect(pin).toContainText(guess);
    await expect(pin).toHaveAttribute('data-marked', isMarked);
    await pressTool(player.root, 'Reset');
    await expect(pin).toHaveCount(0);
  }
});

test('A guess is not compared with a later run', async ({ page }) => {
  const player = await loadPlayer(page, './');
  await player.button(GUESS).press('Enter');
  await expect(player.root.locator('.quiz-answer')).toContainText(GUESS);
  await player.explainEachStep();
  await player.button('Previous step').press('Enter');
  await player.diagram.locator('[data-plug][data-part="NODE2"]').press('Enter');
  await player.expectEnding('tolerated');
  await expect(player.root.locator('.quiz-answer')).toHaveCount(0);
});

test('Powering off the passive node does not interrupt mail @desktop', async ({ page }) => {
  const player = await loadPlayer(page, './');
  await player.diagram.locator('[data-plug][data-part="NODE2"]').dblclick();
  await player.expectEnding('tolerated');
  await expect(player.mainButton).toHaveAttribute('data-suggests', 'power-on NODE2');
  await player.expectState({ service: 'online', owner: 'NODE1' });
  await player.clickUntilVisible(player.part('NODE2'), player.partMenu);
  await player.partMenu.locator('[data-action="power-on NODE2"]').press('Enter');
  await player.expectEnding('repaired');
});

for (const { part, fault, repair, ending, service } of [
  { part: 'E', fault: 'fail E', repair: 'repair E', ending: 'down', service: 'down' },
  {
    part: 'private',
    fault: 'cut private',
    repair: 'mend private',
    ending: 'tolerated',
    service: 'online',
  },
] as const)
  test(`Clicking a part of the diagram offers "${fault}" first, and plays it`, async ({ page }) => {
    const player = await loadPlayer(page, './');
    await player.part(part).click();
    const firstAction = player.partMenu.locator('[data-action]').first();
    await expect(firstAction).toHaveAttribute('data-action', fault);
    await player.clickUntilVisible(firstAction, player.ending);
    await player.expectEnding(ending);
    await player.expectState({ service });
    await expect(player.mainButton).toHaveAttribute('data-suggests', repair);
  });

test('Keyboard focus is kept when the playback controls replace the quiz answers, and after a reset @desktop', async ({
  page,
}) => {
  const player = await loadPlayer(page, './');
  await player.button(GUESS).press('Enter');
  await expect(player.button('Replay')).toBeFocused();
  await player.button('Reset').press('Enter');
  await expect(player.button('Play animation')).toBeFocused();
  await player.expectState({ service: 'online', owner: 'NODE1' });
});

test.describe('Without JavaScript', () => {
  test.use({ javaScriptEnabled: false, expectedErrors: [/^failed: \S+\.js csp$/] });

  test('a quiz answer links to a static version of the simulation', async ({ page }) => {
    await page.goto('./');
    await expect(page.getByText('How long is mail down')).toBeVisible();
    await page.getByRole('link', { name: GUESS, exact: true }).click();
    const fallback = page.getByRole('region', { name: `Run summary: ${POWER_OFF_LABEL}` });
    await expect(fallback).toBeInViewport();
    // Playwright's text queries do not look inside a <noscript> from outside it.
    const downtime = ExpectedRun.of('scc-two-nodes', 'power-off NODE1').metric('outage');
    await expect(fallback.locator('.static-run-summary')).toContainText(`Downtime: ${downtime}.`);
  });
});

test('The tray shows every tile, and a tile brings the whole demo into view @phone', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: VISIBLE_HEIGHT });
  const player = await loadPlayer(page, './');
  await page.evaluate(() => window.scrollTo(0, 150));
  await player.root.locator('[data-opens=actions]').tap();
  const lastTile = player.actions.locator('[data-action]').last();
  await expect(lastTile).toBeInViewport({ ratio: 1 });
  await lastTile.press('Enter');
  await player.expectEnding();
  const headerBottom = await bottomOf(page.locator('.site-header'));
  expect((await player.root.boundingBox())?.y).toBeCloseTo(headerBottom, 0);
  expect(await bottomOf(player.root.locator('.playback:visible'))).toBeLessThanOrEqual(
    VISIBLE_HEIGHT,
  );
});
