import { fixture } from '../support/fixtures.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

// Dark-mode extensions give <html> a background, after which <body> paints its own.
test('a background on the root element does not hide the paragraph’s mark', async ({ page }) => {
  await page.goto(`${fixture('several-players')}#failover`);
  const marked = page.locator('.scene-text [data-now]');
  await expect(marked).toBeInViewport();
  const { x = 0, y = 0 } = (await marked.boundingBox()) ?? {};
  const pixelOfMark = {
    clip: { x: x - 3, y: y + 20, width: 1, height: 1 },
    animations: 'disabled',
  } as const;
  const before = await page.screenshot(pixelOfMark);
  await page.evaluate(() => (document.documentElement.style.background = '#181a1b'));
  expect(await page.screenshot(pixelOfMark)).toEqual(before);
  await test.step('the sampled pixel is part of the mark', async () => {
    await marked.evaluate((element) => element.removeAttribute('data-now'));
    expect(await page.screenshot(pixelOfMark)).not.toEqual(before);
  });
});
