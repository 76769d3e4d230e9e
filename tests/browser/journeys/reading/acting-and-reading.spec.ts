// The text and the reader take turns, and no marked paragraph contradicts its figure.
import { actionOfRun, cue, instantOfCue } from '../../support/cues.ts';
import { downtimeShownIn } from '../../support/durations.ts';
import { fixture } from '../../support/fixtures.ts';
import { openSheetIfPinned } from '../../support/pinned.ts';
import { openPlayerWithClockPaused, PlayerDriver } from '../../support/player.ts';
import {
  markedTextOf,
  openArticle,
  openQuizArticle,
  openStepsArticle,
  stepOf,
} from '../../support/reading.ts';
import { scrollToReadingLine } from '../../support/scrolling.ts';
import { expect, test } from '../../support/test.ts';
import { PINNED_PHONE } from '../../support/windows.ts';

test.use({ reducedMotion: 'reduce', fullFrameRate: true });

for (const [width, height, tag] of [
  [1366, 680, ''],
  [1440, 900, '@deep'],
] as const)
  test(`At ${width} px, the text and the reader take turns without moving the player @desktop ${tag}`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    const player = await openStepsArticle(page);
    await player.act('power-off NODE2');
    await player.expectEnding();
    const instant = await player.playbackPosition();
    await scrollToReadingLine(stepOf(page, 4));
    await player.expectState({ owner: 'NODE2' });
    const offer = player.root.locator('.player-tools [data-offers="run"]');
    const box = await player.root.boundingBox();

    await expect(offer).toBeInViewport({ ratio: 0.99 });
    await expect(page.locator('.follow-text')).toBeHidden();
    await offer.click();
    await player.expectState({ owner: 'NODE1', instant });
    await player.expectEnding();
    await page.mouse.wheel(0, height / 3 - 10);
    await player.expectState({ instant });

    await scrollToReadingLine(stepOf(page, 7));
    await player.expectState({ owner: 'NODE2' });
    expect(await player.root.boundingBox()).toEqual(box);
    await player.slider.press('End');
    await player.button('Reset').click();
    await expect(offer).toBeHidden();
  });

test('A shared run stays until the reader reads on, and can then be restored @desktop', async ({
  page,
}) => {
  await page.goto(
    `${fixture('several-figures')}#steps=scc-two-nodes@2;at=70000;do=60200:fail+array`,
  );
  const player = new PlayerDriver(page, 'steps');
  await player.expectState({ instant: 70_000 });
  for (const step of [1, 7]) await scrollToReadingLine(stepOf(page, step));
  await player.expectState({ owner: 'NODE2', service: 'online' });
  await page.locator('[data-offers=run]').press('Enter');
  await player.expectState({ instant: 70_000, service: 'down' });
});

test('The text says when it rewinds the run that the reader has watched', async ({ page }) => {
  const player = await openQuizArticle(page);
  const action = player.inlineAction('power-off NODE1');
  const nextParagraphs = action.locator('..').locator('~ p');
  await scrollToReadingLine(action);
  await action.press('Enter');
  await player.expectState({ owner: 'NODE2', service: 'online' });
  await scrollToReadingLine(nextParagraphs.first());
  await player.expectState({ phase: 'detection' });
  const note = player.root.locator('.rewind-note');
  await expect(note).toContainText(await downtimeShownIn(player.root));
  await scrollToReadingLine(nextParagraphs.nth(1));
  await expect(note).toBeHidden();
});

test('With reduced motion, a button whose ending is on the stage shows the start again first @desktop', async ({
  page,
}) => {
  const player = await openPlayerWithClockPaused(page, openStepsArticle);
  for (const owner of ['NODE2', 'NODE1']) {
    await player.actionLink('move EXMBX NODE2').dispatchEvent('click');
    await player.expectState({ owner });
  }
  await page.clock.runFor(1_000);
  await player.expectState({ owner: 'NODE2' });
});

test('A failure waits for the reader’s repair, with the outage that the text states @quick', async ({
  page,
}) => {
  const player = await openArticle(page, 'manual-recovery', 'lcr');
  const action = player.actionLink('fail E');
  const paragraph = action.locator('..');
  const outage = await page.locator('[data-reading]').innerText();
  await scrollToReadingLine(action);
  await action.press('Enter');
  await expect(action).toHaveClass(/restart/);
  await player.expectState({ service: 'down', playing: false });
  await expect(paragraph).toHaveAttribute('data-now');
  await player.root.locator('[data-opens=actions]').press('Enter');
  await player.actions.locator('[data-suggests^="activate-copy"]').press('Enter');
  await player.expectState({ service: 'online' });
  const shown = await player.root.locator('> .status .cost b').first().innerText();
  expect(shown.match(/\d+/g)).toEqual(outage.match(/\d+/g));
  await expect(paragraph).not.toHaveAttribute('data-now');

  await test.step('the full narration also ends with the repair', async () => {
    await action.press('Enter');
    await openSheetIfPinned(player.root);
    await player.explainEachStep();
    await player.expectState({ service: 'down' });
    await player.slider.press('End');
    await player.button(/^Activate/).press('Enter');
    await player.expectState({ service: 'online', owner: 'SERVER1' });
  });
});

test('A repair or a quiz that comes after a failure starts from that failure @desktop', async ({
  page,
}) => {
  const player = await openArticle(page, 'manual-recovery', 'lcr');

  await test.step('a repair that is selected first plays the run from the repair', async () => {
    const repair = player.inlineAction('activate-copy SG1');
    await scrollToReadingLine(repair);
    await player.expectState({ service: 'down' });
    await repair.press('Enter');
    await player.expectState({ service: 'online', playing: false });
  });

  await test.step('an unanswered quiz keeps the state that it asks about, and not its answer', async () => {
    await scrollToReadingLine(page.locator('.predict'));
    const instant = await instantOfCue(page.locator(cue({ kind: 'marker', state: 'path-1' })));
    await player.expectState({ service: 'down', instant });
    const action = page.locator(actionOfRun('second-failure'));
    await scrollToReadingLine(action);
    await expect(markedTextOf(page).locator(action)).toBeVisible();
    await player.expectState({ instant: await instantOfCue(action) });
  });
});

test('An inline repair continues the waiting run, and warns that one copy is left @phone', async ({
  page,
}) => {
  await page.setViewportSize(PINNED_PHONE);
  const player = await openArticle(page, 'manual-recovery', 'lcr');
  const failure = player.actionLink('fail E');
  await scrollToReadingLine(failure);
  await failure.press('Enter');
  await expect(failure).toHaveClass(/restart/);
  const repair = player.inlineAction('activate-copy SG1');
  await expect(repair).not.toHaveClass(/restart/);
  await repair.press('Enter');
  await player.expectState({ service: 'online' });
  await expect(player.root.locator('.pinned-caption .run-warning')).toBeInViewport();
});
