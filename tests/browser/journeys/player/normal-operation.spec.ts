import type { Locator } from '@playwright/test';
import { actionOfRun, paragraphRevealing } from '../../support/cues.ts';
import { fixture } from '../../support/fixtures.ts';
import { linkToCue } from '../../support/link-to-cue.ts';
import { loadPlayer, PLAYER_PATH } from '../../support/player.ts';
import { scrollToReadingLine } from '../../support/scrolling.ts';
import { expect, test } from '../../support/test.ts';
import { pressTool } from '../../support/tools.ts';

const LOG_SHIPPING = fixture('log-shipping');
const SCENARIO_START = 308_000;

/** The next frame of a figure that moves on arrival must not close the menu. */
async function expectMenuToStayOpen(figure: Locator): Promise<void> {
  await figure.evaluate(async () => {
    for (let frame = 0; frame < 4; frame += 1) await new Promise(requestAnimationFrame);
  });
  await expect(figure.getByRole('dialog')).toBeVisible();
  await expect(figure).not.toHaveAttribute('data-playing', 'true');
}

for (const [path, tag] of [
  [LOG_SHIPPING, ''],
  [fixture('split-brain-runs'), ''],
  [PLAYER_PATH, '@deep'],
  [fixture('wide-widgets'), '@deep'],
] as const)
  test(`The first click in ${path} opens a menu @desktop ${tag}`, async ({ page }) => {
    await page.goto(path);
    const figure = page.locator('[data-ready]').first();
    await expect(figure).toHaveAttribute('data-ready', 'true');
    await figure.locator('[data-opens]').filter({ visible: true }).first().click();
    await expectMenuToStayOpen(figure);
  });

for (const [slug, part, tag] of [
  ['log-shipping', 'E', ''],
  ['replicated-cluster', 'NODE1', '@deep'],
] as const) {
  test(`${slug} ships logs on arrival @phone ${tag}`, async ({ page }) => {
    await page.goto(fixture(slug));
    await expect(page.locator('[data-simulation]')).toHaveAttribute('data-playing', 'true');
  });

  test(`${slug} ships logs on arrival, until a click on ${part} @desktop`, async ({ page }) => {
    const player = await loadPlayer(page, fixture(slug));
    await player.expectState({ playing: true });
    await player.part(part).click();
    await expectMenuToStayOpen(player.root);
  });

  test(`The quiz in ${slug} does not rewind normal operation @desktop ${tag}`, async ({ page }) => {
    const player = await loadPlayer(page, fixture(slug));
    await expect.poll(() => player.playbackPosition()).toBeGreaterThan(SCENARIO_START + 1_000);
    const seen = await player.playbackPosition();
    await page.locator('.guess').first().press('Enter');
    await pressTool(player.root, 'Share');
    await expect(page).toHaveURL(/do=\d+/);
    expect(Number(/do=(\d+)/.exec(page.url())?.[1])).toBeGreaterThan(seen);
  });
}

test('During log shipping, the tray takes the panel’s place, and a tile loses what the quiz says @desktop', async ({
  page,
}) => {
  const player = await loadPlayer(page, LOG_SHIPPING);
  await expect.poll(() => player.playbackPosition()).toBeGreaterThan(SCENARIO_START);
  await player.openTray();
  expect(await player.actions.boundingBox()).toEqual(await player.narration.boundingBox());
  await player.tile('fail L').press('Enter');
  await player.button('Skip to the result').press('Enter');
  await player.expectEnding('down');
  await expect(player.mainButton).toContainText(/1.draft/);
});

test('Pausing normal operation leaves the text in control @desktop', async ({ page }) => {
  const player = await loadPlayer(page, LOG_SHIPPING);
  const play = player.root.locator('.play');
  await player.expectState({ playing: true });
  await play.click();
  await player.expectState({ playing: false });

  await scrollToReadingLine(paragraphRevealing(page, 'shipping'));
  await expect(player.root).toHaveAttribute('data-withheld', 'queues risk transport');
  await player.expectState({ playing: false });
  await play.press('Enter');
  await player.expectState({ playing: true });

  await scrollToReadingLine(paragraphRevealing(page, 'queues'));
  await player.expectState({ playing: false });
  await expect(page.locator('.follow-text')).toHaveCount(0);
});

test('Nothing plays with reduced motion or after a share link @desktop', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const player = await loadPlayer(page, LOG_SHIPPING);
  await player.expectState({ playing: false });
  const link = await linkToCue(page.locator(actionOfRun('suspend-and-resume')).first(), 'lcr');
  await page.goto('about:blank');
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.goto(LOG_SHIPPING + link);
  await player.expectState({ ready: true, playing: false });
  expect(link).toContain(`at=${await player.playbackPosition()}`);
});
