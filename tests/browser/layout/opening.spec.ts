import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

for (const slug of [
  'high-availability-fundamentals',
  'local-continuous-replication',
  'single-copy-clusters',
  'cluster-continuous-replication',
  'standby-continuous-replication',
])
  test(`The title of ${slug} leaves room for the quiz’s explanation @desktop`, async ({ page }) => {
    await page.goto(`articles/${slug}/`);
    const quiz = page.locator('.predict').first();
    await quiz.locator('summary').click();
    await expect(quiz).toBeInViewport({ ratio: 1 });
    expect(await page.evaluate(() => scrollY)).toBe(0);
  });
