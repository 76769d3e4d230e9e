import type { Locator } from '@playwright/test';
import { instantOfCue } from '../../support/cues.ts';
import { fixture } from '../../support/fixtures.ts';
import { paragraphWithAction } from '../../support/paragraphs.ts';
import { markedTextOf, openArticle, openStepsArticle, stepOf } from '../../support/reading.ts';
import { nextFrame, scrollOffsetOf, scrollToReadingLine } from '../../support/scrolling.ts';
import { expect, test } from '../../support/test.ts';

test.use({ reducedMotion: 'reduce', fullFrameRate: true });

const ringOf = (block: Locator): Locator => block.locator('> .paragraph-ring');

/** Clicks a block's ring while the block is well below the reading line. */
async function chooseByRing(block: Locator): Promise<void> {
  const page = block.page();
  await block.evaluate((node) => scrollBy(0, node.getBoundingClientRect().top - 0.7 * innerHeight));
  await nextFrame(page);
  const offset = await scrollOffsetOf(page);
  await ringOf(block).click();
  await expect(block).toHaveAttribute('data-now');
  await expect(markedTextOf(page)).toHaveCount(1);
  expect(await scrollOffsetOf(page)).toBe(offset);
}

test('A ring stops a run, marks its text and shows its state, without scrolling @desktop', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  const player = await openStepsArticle(page);
  await player.inlineAction('power-off NODE1').press('Enter');
  await player.expectState({ playing: true });
  await chooseByRing(stepOf(page, 3));
  await player.expectState({ instant: await instantOfCue(stepOf(page, 3)), playing: false });

  const shown = page.locator('[data-on-stage] > [data-follows-text]');
  await chooseByRing(page.locator('p:has([data-do*="quorum-disk"])'));
  await expect(shown).toHaveId('takeover');
  await expect(shown.locator('.cases')).toHaveAttribute('data-setting', 'quorum-disk');

  const paragraph = paragraphWithAction(page, 'scc-storage', 'fail array');
  await chooseByRing(paragraph);
  await expect(shown).toHaveId('scc-storage');
  const instant = await instantOfCue(paragraph.locator('.do'));
  await expect(shown.locator('[data-ready="true"]')).toHaveAttribute('data-instant', `${instant}`);
});

test('The marker follows the reader’s choices, and leaves when the reader operates the figure @desktop', async ({
  page,
}) => {
  const player = await openStepsArticle(page);
  const marked = markedTextOf(page);
  await scrollToReadingLine(stepOf(page, 4));
  await expect(stepOf(page, 4)).toHaveAttribute('data-now');

  await test.step('a click on plain text chooses its step, but selecting a word does not', async () => {
    const name = stepOf(page, 5).locator('strong');
    await name.dragTo(name, { sourcePosition: { x: 2, y: 9 }, targetPosition: { x: 60, y: 9 } });
    await page.evaluate(() => new Promise((resolve) => setTimeout(resolve, 300)));
    await expect(stepOf(page, 4)).toHaveAttribute('data-now');
    await name.click({ position: { x: 120, y: 9 } });
    await expect(stepOf(page, 5)).toHaveAttribute('data-now');
  });

  await test.step('the keyboard focus chooses a step', async () => {
    await stepOf(page, 5).locator('.length').press('Tab');
    await expect(stepOf(page, 6)).toHaveAttribute('data-now');
  });

  await test.step('only a ring takes the figure from the reader, who can return to the run', async () => {
    await player.plug.press('Enter');
    await player.expectEnding();
    const instant = await player.playbackPosition();
    await expect(marked).toHaveCount(0);
    await stepOf(page, 5).locator('.length').focus();
    await expect(marked).toHaveCount(0);
    await ringOf(stepOf(page, 5)).click();
    await expect(stepOf(page, 5)).toHaveAttribute('data-now');
    await page.getByRole('button', { name: 'Back to your run' }).press('Enter');
    await player.expectState({ instant });
    await expect(marked).toHaveCount(0);
  });

  await test.step('an inline action’s paragraph loses the mark once the run has moved on', async () => {
    await player.actionLink('move EXMBX NODE2').press('Enter');
    await player.expectEnding();
    await expect(marked).toHaveCount(0);
  });
});

test('A link to a heading shows the first step below it, by its number @desktop', async ({
  page,
}) => {
  await page.goto(`${fixture('adjusted-figures')}#create-the-cluster`);
  await expect(page.locator('#create-the-cluster ~ ol > li').first()).toHaveAttribute('data-now');
  await expect(page.locator('.step-sentence .headline')).toHaveText(/^Step 1\b/);
});

test('The marked text’s tab joins the figure only while the figure is beside it @desktop', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  const player = await openArticle(page, 'hidden-layers', 'one-server');
  await page.locator('.predict .guess').first().press('Enter');
  await expect(page.locator('.predict[data-now] .quiz-reason')).toBeVisible();
  await nextFrame(page);
  await expect(markedTextOf(page)).not.toHaveAttribute('data-joined');
  await scrollToReadingLine(player.inlineAction('fail E'));
  await expect(markedTextOf(page)).toHaveAttribute('data-joined');
});
