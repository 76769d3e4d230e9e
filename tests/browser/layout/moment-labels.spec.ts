import type { Locator } from '@playwright/test';
import { panelProblemsOf } from '../support/panel.ts';
import { PlayerDriver } from '../support/player.ts';
import { scrollToReadingLine } from '../support/scrolling.ts';
import { playQuizRun } from '../support/quiz.ts';
import { expect, test } from '../support/test.ts';
import { openSheetIfPinned } from '../support/pinned.ts';
import { LOW_PHONE } from '../support/windows.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const SERIES = [
  'high-availability-fundamentals',
  'local-continuous-replication',
  'single-copy-clusters',
  'cluster-continuous-replication',
  'standby-continuous-replication',
];
const SCREENS = [
  { width: 1440, height: 900, form: 'labels', tags: '@desktop' },
  { width: 820, height: 1180, form: 'labels', tags: '@phone' },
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
  for (const slug of SERIES)
    test(`At ${size.width}×${size.height}, a wrong guess in the opening quiz of ${slug} keeps its ${form} ${tags}`, async ({
      page,
    }) => {
      await page.setViewportSize(size);
      await page.goto(`articles/${slug}/`);
      const quiz = page.locator('.predict[data-answer]').first();
      const guess = quiz
        .locator('.guess')
        .nth((await quiz.getAttribute('data-answer')) === '0' ? 1 : 0);
      const player = new PlayerDriver(page, (await guess.getAttribute('data-figure-id')) ?? '');
      await scrollToReadingLine(quiz);
      await expect(guess).toHaveRole('button');
      await playQuizRun(guess);
      await openSheetIfPinned(player.root);
      await player.expectEnding();
      await expect.poll(() => panelProblemsOf(player.root)).toEqual([]);
      await expect(player.narration.locator('.moment-marker').first()).toBeInViewport();
      await expect(player.narration.locator('.moment-list')).toBeHidden();
      await expect(quiz.locator('.quiz-reason')).toBeVisible();
      if (form === 'markers') return;
      await expect(player.narration.locator('.moment-labels li:visible').nth(1)).toBeInViewport();
      expect(await labelOffsetIn(player.narration)).toBeLessThan(1);
    });
