import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

for (const slug of [
  'high-availability-fundamentals',
  'local-continuous-replication',
  'single-copy-clusters',
  'cluster-continuous-replication',
  'standby-continuous-replication',
])
  test(`The title of ${slug} leaves room for the quiz’s explanation and the next text @desktop`, async ({
    page,
  }) => {
    await page.goto(`articles/${slug}/`);
    const quiz = page.locator('.predict').first();
    const next = page.locator('.scene-figure ~ .scene-text, .scene + .scene').first();
    const [above, below] = [await quiz.boundingBox(), await next.boundingBox()];
    expect((below?.y ?? Infinity) - (above ? above.y + above.height : 0)).toBeLessThan(100);
    await expect(page.locator('[data-start]').first()).toBeInViewport();
    await quiz.locator('summary').click();
    await expect(quiz).toBeInViewport({ ratio: 1 });
    expect(await page.evaluate(() => scrollY)).toBe(0);
  });
