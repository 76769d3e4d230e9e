import { FAILOVER } from '../../support/expected-run.ts';
import { fixture } from '../../support/fixtures.ts';
import { loadPausedPlayer, loadPlayer, SEVERAL_PLAYERS_PATH } from '../../support/player.ts';
import { expectFocusAlwaysVisible, tabTo, collectTabStops } from '../../support/keyboard.ts';
import { expect, test } from '../../support/test.ts';
import { panelProblemsOf } from '../../support/panel.ts';

test('A failover can be started, stepped through and reset by keyboard alone @desktop', async ({
  page,
}) => {
  const player = await loadPausedPlayer(page);
  const { keyboard } = page;
  await tabTo(page, player.actionLink('power-off NODE1'));
  await keyboard.press('Enter');
  await page.clock.runFor(1_000);
  await player.expectState({ playing: true, service: 'down' });
  await expect(player.actionLink('power-off NODE1')).toBeFocused();

  await tabTo(page, player.button('Pause'));
  await keyboard.press('Enter');
  await page.clock.resume();
  await player.expectState({ playing: false });
  await expect(player.button('Play')).toBeFocused();

  await tabTo(page, player.button('Next step'));
  const before = await player.playbackPosition();
  await keyboard.press('Enter');
  await expect.poll(() => player.playbackPosition()).toBeGreaterThan(before);
  const after = await player.playbackPosition();
  await tabTo(page, player.button('Previous step'), 'Shift+Tab');
  await keyboard.press('Space');
  await expect.poll(() => player.playbackPosition()).toBeLessThan(after);

  await tabTo(page, player.button('Next step'));
  while ((await player.root.getAttribute('data-phase')) !== 'done') {
    await keyboard.press('Enter');
  }
  await player.expectState({ service: 'online', owner: 'NODE2' });

  await tabTo(page, player.button('Reset'));
  await keyboard.press('Enter');
  await player.expectState({ phase: 'rest', owner: 'NODE1' });
  await expect(player.button('Pause animation')).toBeFocused();
});

test('The action list, the timeline and the event log work by keyboard without losing focus @desktop', async ({
  page,
}) => {
  const player = await loadPlayer(page);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await tabTo(page, player.button('Break something'));
  await page.keyboard.press('Enter');
  await expect(player.tile('power-off NODE1')).toBeFocused();
  await page.keyboard.press('Space');
  await player.expectEnding('restored');
  await expect(player.button('Break something')).toBeFocused();

  await tabTo(page, player.slider, 'Shift+Tab');
  await page.keyboard.press('ArrowLeft');
  await expect.poll(() => player.playbackPosition()).toBeLessThan(FAILOVER.end);
  await page.keyboard.press('Home');
  await player.expectState({ service: 'down', owner: 'NODE1', phase: 'fault' });
  await page.keyboard.press('End');
  await player.expectState({ phase: 'done', owner: 'NODE2', instant: FAILOVER.end });
  await expect(player.slider).toHaveAttribute('aria-valuetext', /^\d+:\d\d, Step \d of \d/);

  await tabTo(page, player.button('Break something'));
  await page.keyboard.press('Enter');
  await tabTo(page, player.tile('cut private'));
  await page.keyboard.press('Enter');

  await tabTo(page, player.button('More'));
  await page.keyboard.press('Enter');
  await tabTo(page, player.eventsButton);
  await page.keyboard.press('Enter');
  await expect(player.log).toContainText('You disconnect the private network');
  const powerOffText = FAILOVER.sentence('node-powered-off').text;
  await expect(player.log.locator('ol button:not([tabindex="-1"])')).toHaveCount(1);
  await tabTo(page, player.log.locator('button[tabindex="0"]'));
  for (const key of ['Home', 'ArrowDown', 'ArrowRight', 'ArrowUp', 'ArrowLeft'])
    await page.keyboard.press(key);
  await page.keyboard.press('Enter');
  await expect(player.whyButton(powerOffText)).toHaveAttribute('aria-expanded', 'true');
});

test('The focus indicator is visible at every tab stop in an article @desktop', async ({
  page,
}) => {
  // Disable transitions, or the focused element could still be moving when checked.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await loadPlayer(page, SEVERAL_PLAYERS_PATH);
  const stops = await collectTabStops(page);
  expect(stops.length).toBeGreaterThan(30);
  expectFocusAlwaysVisible(stops);
});

test('The focus ring of a plug at the edge of its diagram is whole @desktop', async ({ page }) => {
  const { root } = await loadPlayer(page, fixture('replicated-cluster'));
  const plug = root.locator('.power-plug').first();
  await page.keyboard.press('Tab');
  await plug.focus();
  const room = await plug.evaluate((element) => {
    const { outlineOffset, outlineWidth } = getComputedStyle(element);
    const edge = element.closest('.cluster-diagram')?.getBoundingClientRect().left ?? Infinity;
    const ring = Number.parseFloat(outlineOffset) + Number.parseFloat(outlineWidth);
    return element.getBoundingClientRect().left - ring - edge;
  });
  expect(room).toBeGreaterThan(-0.5);
});

test('An ending is whole, and an explanation is whole or the keyboard can scroll it @desktop', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1024, height: 700 });
  const player = await loadPlayer(page);
  await player.button('Fail the disk array').press('Enter');
  await player.button('Skip to the result').press('Enter');
  expect(await panelProblemsOf(player.root)).toEqual([]);
  await player.explainEachStep();
  const explanation = player.narration.locator('.explanation');
  expect(
    await explanation.evaluate((box) => box.scrollHeight - box.clientHeight),
  ).toBeLessThanOrEqual(1);
  await explanation.evaluate((box) => box.style.setProperty('max-height', '0.5lh'));
  await expect(explanation).toHaveAttribute('tabindex', '0');
});
