import { FIRST_SIMULATION_ID, PlayerDriver } from '../support/player.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** The visible height on an 844 px phone, excluding the browser's toolbars. */
const VISIBLE_HEIGHT = 664;
const POWER_OFF_LABEL = 'Power off NODE1';
/** The quiz answer that the tests select. Every answer starts the same run, which powers off NODE1. */
const GUESS = '5 s';

test('Answering the opening quiz on a phone starts the outage, and the correct answer appears after recovery @phone @quick', async ({
  page,
}) => {
  await page.goto('./');
  const player = new PlayerDriver(page, FIRST_SIMULATION_ID);
  await player.ready();
  await expect(player.root).toContainText('Mail is online');
  const button = player.button(GUESS);
  const buttonBox = await button.boundingBox();
  expect((buttonBox?.y ?? Infinity) + (buttonBox?.height ?? 0)).toBeLessThanOrEqual(VISIBLE_HEIGHT);
  const playerBox = await player.root.boundingBox();

  await button.tap();
  await player.expectState({ service: 'down', owner: 'NODE1' });
  await expect(player.root).toContainText('Mail is down');
  await expect(button).toBeHidden();
  const next = player.button('Next step');
  expect((await next.boundingBox())?.y, 'the controls replace the answers').toBe(buttonBox?.y);

  const startLink = player.root.getByRole('link', { name: 'Start with part 1' });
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
  await expect(player.root).toContainText('Downtime: 45 s. You guessed 5 s.');
  expect(await clippedHeight(), 'the whole result is visible').toBe(0);
  await player.clickUntilVisible(startLink, page.locator('.article-head'));
});

test('Powering off the passive node does not interrupt mail @desktop', async ({ page }) => {
  await page.goto('./');
  const player = new PlayerDriver(page, FIRST_SIMULATION_ID);
  await player.ready();
  const passiveNode = player.nodeBox('NODE2');
  await player.diagram.locator('[data-plug][data-part="NODE2"]').dblclick();
  await expect(player.root).toContainText('You power off NODE2');
  await player.expectState({ service: 'online', owner: 'NODE1' });
  const powerOnNarration = player.root.locator('.narration', { hasText: 'You power on NODE2' });
  await player.clickUntilVisible(passiveNode, powerOnNarration);
});

test('Keyboard focus is kept when the playback controls replace the quiz answers, and after a reset @desktop', async ({
  page,
}) => {
  await page.goto('./');
  const player = new PlayerDriver(page, FIRST_SIMULATION_ID);
  await player.ready();
  await player.button(GUESS).press('Enter');
  await expect(player.button('Play')).toBeFocused();
  await player.step();
  await player.button('Reset').press('Enter');
  await expect(player.button(GUESS)).toBeFocused();
  await player.expectState({ service: 'online', owner: 'NODE1' });
});

test.describe('Without JavaScript', () => {
  test.use({ javaScriptEnabled: false, expectedErrors: [/^failed: \S+\.js csp$/] });

  test('a quiz answer links to a static version of the simulation', async ({ page }) => {
    await page.goto('./');
    await expect(page.getByText('How long is mail unavailable')).toBeVisible();
    await page.getByRole('link', { name: GUESS, exact: true }).click();
    const fallback = page.getByRole('region', { name: `Run summary: ${POWER_OFF_LABEL}` });
    await expect(fallback).toBeInViewport();
    // Playwright's text queries do not look inside a <noscript> from outside it.
    await expect(fallback.locator('.static-run-summary')).toContainText(
      'Mail was unavailable for 45 s,',
    );
  });
});
