import { fixture } from '../support/fixtures.ts';
import { expect, test } from '../support/test.ts';

test.use({ reducedMotion: 'reduce', fullFrameRate: true });

/** Scrolls to the closing links by half screens, and returns the offsets at which the text is alone. */
async function screensWithTextAlone(): Promise<number[]> {
  const isBesideText = (element: Element): boolean => {
    const { top, bottom, right } = element.getBoundingClientRect();
    const heightInView = Math.min(bottom, innerHeight) - Math.max(top, 0);
    const isVisible = element.checkVisibility({ visibilityProperty: true });
    return isVisible && heightInView > 100 && right > 0.65 * innerWidth;
  };
  const end = document.querySelector('.article-end');
  const offsets: number[] = [];
  for (let top = 0; (end?.getBoundingClientRect().top ?? 0) > innerHeight; top += innerHeight / 2) {
    scrollTo({ top });
    await new Promise(requestAnimationFrame);
    if (![...document.querySelectorAll('.wide, .outline, .illustration')].some(isBesideText))
      offsets.push(top);
  }
  return offsets;
}

for (const slug of ['mixed-blocks', 'long-text'])
  for (const [width, height, tags] of [
    [1440, 900, ''],
    [1100, 720, '@deep'],
    [1920, 1080, '@deep'],
  ] as const)
    test(`At ${width} px, ${slug} keeps a figure, an exercise or the current outline beside its text @desktop ${tags}`, async ({
      page,
    }) => {
      await page.setViewportSize({ width, height });
      await page.goto(fixture(slug));
      expect(await page.evaluate(screensWithTextAlone)).toEqual([]);
      const id = slug === 'long-text' ? '#third-section' : '#a-command';
      await page.locator(id).evaluate((heading) => heading.scrollIntoView());
      const current = page.locator('main .outline [aria-current]').last();
      await expect(current).toHaveAttribute('href', id);
      await expect(current).toBeVisible();
    });

test('A long opening leaves room for the quiz’s explanation and the next text @desktop', async ({
  page,
}) => {
  await page.goto(fixture('quiz-per-design'));
  const quiz = page.locator('.predict').first();
  const next = page.locator('.scene-figure ~ .scene-text, .scene + .scene').first();
  const [above, below] = [await quiz.boundingBox(), await next.boundingBox()];
  expect((below?.y ?? Infinity) - (above ? above.y + above.height : 0)).toBeLessThan(100);
  await expect(page.locator('[data-start]').first()).toBeInViewport();
  await quiz.locator('summary').click();
  await expect(quiz).toBeInViewport({ ratio: 1 });
  expect(await page.evaluate(() => scrollY)).toBe(0);
});
