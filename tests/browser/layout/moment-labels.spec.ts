import type { Locator } from '@playwright/test';
import { fixture } from '../support/fixtures.ts';
import { panelProblemsOf } from '../support/panel.ts';
import { PlayerDriver } from '../support/player.ts';
import { scrollToReadingLine } from '../support/scrolling.ts';
import { playQuizRun } from '../support/quiz.ts';
import { leaveSheet } from '../support/sheet.ts';
import { expect, test } from '../support/test.ts';
import { openSheetIfPinned } from '../support/pinned.ts';
import { LOW_PHONE } from '../support/windows.ts';

test.use({ reducedMotion: 'reduce', fullFrameRate: true });

const SCREENS = [
  { width: 1440, height: 900, form: 'labels', tags: '@desktop' },
  { width: 820, height: 1180, form: 'labels', tags: '@phone @deep' },
  { ...LOW_PHONE, form: 'markers', tags: '@phone' },
];

/** Returns the greatest distance from the centre of a marker to the edge of its label, in pixels. */
const labelOffsetIn = (panel: Locator): Promise<number> =>
  panel.evaluate((root) => {
    const boxesOf = (selector: string): DOMRect[] =>
      [...root.querySelectorAll(selector)].map((element) => element.getBoundingClientRect());
    const markers = boxesOf('.moment-marker').map(({ x, width }) => x + width / 2);
    return Math.max(
      ...boxesOf('.moment-labels li').map(({ x }, index) =>
        Math.abs(x - (markers[index] ?? Infinity)),
      ),
    );
  });

for (const { form, tags, ...size } of SCREENS)
  test(`At ${size.width}×${size.height}, the ending after a wrong guess keeps its ${form} ${tags}`, async ({
    page,
  }) => {
    await page.setViewportSize(size);
    await page.goto(fixture('quiz-per-design'));
    const quizzes = page.locator('.predict');
    await expect(quizzes).toHaveCount(5);
    for (const quiz of await quizzes.all()) {
      const guess = quiz
        .locator('.guess')
        .nth((await quiz.getAttribute('data-answer')) === '0' ? 1 : 0);
      const player = new PlayerDriver(page, (await guess.getAttribute('data-figure-id')) ?? '');
      await scrollToReadingLine(quiz);
      await playQuizRun(guess);
      await openSheetIfPinned(player.root);
      await player.expectEnding();
      await expect.poll(() => panelProblemsOf(player.root), player.id).toEqual([]);
      await expect(player.narration.locator('.moment-marker').first()).toBeInViewport();
      await expect(player.narration.locator('.moment-list')).toBeHidden();
      await expect(quiz.locator('.quiz-reason')).toBeVisible();
      if (form === 'labels') {
        await expect(player.narration.locator('.moment-labels li:visible').nth(1)).toBeInViewport();
        expect(await labelOffsetIn(player.narration), player.id).toBeLessThan(1);
      }
      await leaveSheet(page);
    }
  });
