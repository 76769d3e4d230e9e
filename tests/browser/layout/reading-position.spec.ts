import type { Locator } from '@playwright/test';
import { installClock } from '../support/clock.ts';
import { fixture } from '../support/fixtures.ts';
import { expect, test } from '../support/test.ts';

const topOf = (block: Locator): Promise<number> =>
  block.evaluate((element) => element.getBoundingClientRect().top);

/** Scrolls a screen at a time, so that the figures on the way hydrate as they do for a reader. */
const readDownTo = (block: Locator): Promise<void> =>
  block.evaluate(async (element) => {
    while (element.getBoundingClientRect().top > 201) {
      scrollBy(0, Math.min(innerHeight, element.getBoundingClientRect().top - 200));
      await new Promise(requestAnimationFrame);
    }
  });

test('rotating keeps the place in a browser without the scrollend event @phone', async ({
  page,
}) => {
  await page.addInitScript(() =>
    addEventListener('scrollend', (event) => event.stopImmediatePropagation(), { capture: true }),
  );
  await installClock(page);
  // A figure that hydrates can resize the page, which also saves the position. This article has none.
  await page.goto(fixture('long-text'));
  await page.waitForLoadState('networkidle');
  const heading = page.locator('.prose h2').nth(2);
  await heading.evaluate(async (element) => {
    element.scrollIntoView({ block: 'center' });
    await new Promise((resolve) => addEventListener('scroll', resolve));
  });
  await page.clock.runFor(1_000);
  const rotation = await page.evaluateHandle(() => {
    // Safari has no scroll anchoring either.
    document.documentElement.style.overflowAnchor = 'none';
    return { end: new Promise((resolve) => addEventListener('resize', resolve)) };
  });
  await page.setViewportSize({ width: 844, height: 390 });
  await rotation.evaluate(async ({ end }) => {
    await end;
  });
  await expect(heading).toBeInViewport();
});

for (const device of ['@phone', '@desktop']) {
  test(`reloading keeps the place ${device}`, async ({ page }) => {
    await page.goto(fixture('mixed-blocks'));
    const heading = page.locator('#a-command');
    await readDownTo(heading);
    // Scroll anchoring hides an estimated height on some loads, so the cause is checked too.
    for (const block of await page.locator('.table, .illustration').all())
      await expect(block).toHaveCSS('content-visibility', 'visible');
    const top = await topOf(heading);
    await page.reload({ waitUntil: 'networkidle' });
    await expect.poll(async () => Math.abs((await topOf(heading)) - top)).toBeLessThan(5);
  });
}
