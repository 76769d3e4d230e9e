import type { Locator, Page } from '@playwright/test';
import { loadPlayer } from '../../support/player.ts';
import { playQuizRun } from '../../support/quiz.ts';
import { expect, test } from '../../support/test.ts';
import { WITH_PANEL } from '../../support/windows.ts';

test.use({ ...WITH_PANEL, contextOptions: { reducedMotion: 'reduce' } });

/** Lists the visible buttons and diagram components that are drawn in the colour of a failure, except the legend's key to it. */
function redElementsOf(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const probe = document.body.appendChild(document.createElement('i'));
    probe.style.color = 'var(--failed)';
    const red = getComputedStyle(probe).color;
    probe.remove();
    return [...document.querySelectorAll('.guess, .do, [data-start], .diagram-area *')]
      .filter((element) => !element.closest('.diagram-legend [data-tone="failed"]'))
      .filter((element) => {
        const style = getComputedStyle(element);
        const { color, backgroundColor, borderTopColor, outlineColor, fill } = style;
        const colours = [color, backgroundColor, borderTopColor, outlineColor, fill];
        return element.checkVisibility() && colours.includes(red);
      })
      .map((element) => element.getAttribute('class') ?? element.tagName);
  });
}

/** Returns the size of each answer and its position within the list of answers. */
function layoutOf(answers: Locator) {
  return answers.evaluateAll((buttons) =>
    buttons.map((button) => {
      const { x, y, width, height } = button.getBoundingClientRect();
      const list = button.parentElement?.getBoundingClientRect() ?? new DOMRect();
      return [width, height, x - list.x, y - list.y].map((pixels) => Math.round(pixels));
    }),
  );
}

const verdictOf = (answer: Locator): Promise<string> =>
  answer.evaluate((button) => getComputedStyle(button, '::after').content);

test('The diagram of a healthy cluster shows nothing in red and explains its symbols and hardware, and quiz answers are marked in place', async ({
  page,
}) => {
  const player = await loadPlayer(page);
  expect(await redElementsOf(page)).toEqual([]);
  await expect(player.diagram.locator('.diagram-legend .glyph')).toHaveCount(4);
  const height = async (): Promise<number> =>
    Math.round((await player.root.boundingBox())?.height ?? 0);
  await player.revealControls();
  const heightWithLegend = await height();

  await player.diagram.locator('[data-part="array"]').dispatchEvent('click');
  await expect(player.partMenu).toContainText('Shared storage is connected to every node');
  await page.keyboard.press('Escape');
  await player.leaveSheet();

  const answers = page.locator('.predict').first().locator('.guess');
  const layout = await layoutOf(answers);
  expect(new Set(layout.map(([width]) => width)).size, 'distinct widths').toBe(1);
  const guess = answers.filter({ hasText: 'It takes the disks' });
  const correct = answers.filter({ hasText: 'It waits' });
  await playQuizRun(guess);
  await player.expectEnding();
  expect(await height()).toBe(heightWithLegend);
  await player.leaveSheet();
  expect(await verdictOf(guess)).toBe('"Your guess"');
  expect(await verdictOf(correct)).toBe('"Correct answer"');
  expect(await layoutOf(answers)).toEqual(layout);

  await correct.press('Enter');
  expect(await verdictOf(correct)).toBe('"Correct answer"');
  expect(await verdictOf(guess)).toBe('"Your guess"');
});
