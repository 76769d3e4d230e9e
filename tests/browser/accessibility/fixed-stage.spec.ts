// Orca scrolls to everything that it reads. These tests do the same with `scrollIntoView`.
import type { Locator } from '@playwright/test';
import { openPlayer, PlayerDriver, STEPS_SIMULATION_ID } from '../support/player.ts';
import { scrollToReadingLine } from '../support/scrolling.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** Returns how far the page moves while a screen reader is at an element. */
const distanceScrolledBy = (target: Locator): Promise<number> =>
  target.evaluate(async (element) => {
    const before = scrollY;
    element.focus();
    for (let count = 0; count < 10; count += 1) {
      element.scrollIntoView();
      await new Promise(requestAnimationFrame);
    }
    return scrollY - before;
  });

test('The text stays in place while a screen reader reads the figure on stage @desktop', async ({
  page,
}) => {
  const first = await openPlayer(page);
  expect(await distanceScrolledBy(first.root.locator('[data-opens=more]'))).toBe(0);
  await first.expectState({ service: 'online', owner: 'NODE1' });

  await scrollToReadingLine(page.locator('.waterfall > li').nth(1));
  const player = new PlayerDriver(page, STEPS_SIMULATION_ID);
  await player.expectState({ ready: true, service: 'down' });
  const summary = page.locator(`.figure-summary:has(+ * > #${player.id}) > p`).first();
  for (const target of [summary, player.root.locator('[data-opens=more]')])
    expect(await distanceScrolledBy(target)).toBe(0);
  await player.expectState({ service: 'down' });
});

test('A fixed figure is where a sticky one would be, up to the end of its stage @desktop', async ({
  page,
}) => {
  // Safari before 26.2 has no `scrollend` event.
  await page.addInitScript(() =>
    addEventListener('scrollend', (event) => event.stopPropagation(), {
      capture: true,
    }),
  );
  await openPlayer(page);
  const stage = page.locator('.with-stage').first();
  const scrollPastEnd = (distance: number): Promise<void> =>
    stage
      .locator('.stage-overhang')
      .evaluate(
        (end, by) => scrollBy(0, end.getBoundingClientRect().bottom - innerHeight + by),
        distance,
      );
  await scrollPastEnd(5);
  await expect(stage).not.toHaveAttribute('data-fixed');
  await scrollPastEnd(-5);
  await expect(stage).toHaveAttribute('data-fixed');
  const [sticky, fixed] = await stage.evaluate((element) =>
    [false, true].map((isFixed) => {
      element.toggleAttribute('data-fixed', isFixed);
      return JSON.stringify(
        element.querySelector('[data-on-stage] > figure')?.getBoundingClientRect(),
      );
    }),
  );
  expect(fixed).toBe(sticky);
});

test('“Show figure” names and focuses a figure, which stays on stage while it is read @desktop', async ({
  page,
}) => {
  await openPlayer(page);
  await page.locator('.figure-summary:has(+ * > #takeover) > button').press('Enter');
  const figure = page.locator('figure#takeover');
  await expect(figure).toBeFocused();
  await expect(figure.locator('..')).toHaveAttribute('role', 'none');
  await expect(figure).toHaveAttribute('aria-label', /./);
  expect(await distanceScrolledBy(figure.locator('figcaption'))).toBe(0);
  await expect(figure).toBeVisible();
});
