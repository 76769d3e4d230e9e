// Orca scrolls to everything that it reads. These tests do the same with `scrollIntoView`.
import type { Locator } from '@playwright/test';
import { PlayerDriver } from '../support/player.ts';
import { openStepsArticle, stepOf } from '../support/reading.ts';
import { scrollToReadingLine } from '../support/scrolling.ts';
import { expect, test } from '../support/test.ts';

test.use({ reducedMotion: 'reduce', fullFrameRate: true });

/** Returns how far the page moves while a screen reader is at an element. */
const distanceScrolledBy = (target: Locator): Promise<number> =>
  target.evaluate(async (element) => {
    const before = scrollY;
    element.focus();
    for (let count = 0; count < 5; count += 1) {
      element.scrollIntoView();
      await new Promise(requestAnimationFrame);
    }
    return scrollY - before;
  });

test('A screen reader finds every figure, and reads it without moving the text @desktop', async ({
  page,
}) => {
  const player = await openStepsArticle(page);
  const more = player.root.locator('[data-opens=more]');
  expect(await distanceScrolledBy(more)).toBe(0);
  await player.expectState({ service: 'online', owner: 'NODE1' });
  await scrollToReadingLine(stepOf(page, 2));
  await player.expectState({ service: 'down' });
  for (const target of [page.locator('.figure-summary > p').first(), more])
    expect(await distanceScrolledBy(target)).toBe(0);
  await player.expectState({ service: 'down' });

  await test.step('a step’s duration is read after its name', async () => {
    const duration = await stepOf(page, 2).locator('.length').textContent();
    const session = await page.context().newCDPSession(page);
    const { nodes } = await session.send('Accessibility.getFullAXTree');
    const byId = new Map(nodes.map((node) => [node.nodeId, node]));
    const namesUnder = (id: string): string[] => {
      const { name, childIds = [] } = byId.get(id) ?? {};
      return name?.value ? [String(name.value)] : childIds.flatMap(namesUnder);
    };
    const items = nodes.filter(({ role }) => role?.value === 'listitem');
    const step = items
      .map(({ nodeId }) => namesUnder(nodeId))
      .find((all) => all.includes('Regroup.'));
    expect(step?.at(-1)).toBe(duration);
  });

  await test.step('a button skips the parts of a diagram', async () => {
    await player.diagram.getByRole('button').first().press('Enter');
    await expect(player.diagram.locator('> :last-child')).toBeFocused();
  });

  await test.step('“Show figure” names and focuses a figure, which stays on stage while it is read', async () => {
    const buttons = page.locator('.figure-summary').getByRole('button');
    const count = await page.locator('.scene-figure > figure').count();
    expect(new Set(await buttons.allTextContents()).size, 'different labels').toBe(count);
    await buttons.nth(1).press('Enter');
    const figure = page.locator('figure#takeover');
    await expect(figure).toBeFocused();
    await expect(figure.locator('..')).toHaveAttribute('role', 'none');
    await expect(figure).toHaveAttribute('aria-label', /./);
    expect(await distanceScrolledBy(figure.locator('figcaption'))).toBe(0);
    await expect(figure).toBeVisible();
    await expect(figure).toBeInViewport();
  });
});

test('The Tab key reaches a simulation from its section heading @desktop', async ({ page }) => {
  await openStepsArticle(page);
  for (const id of ['scc-storage', 'two-of-each']) {
    await page.locator(`.scene:has(#${id}) h2 > a`).focus();
    await new PlayerDriver(page, id).expectState({ ready: true });
    const focused = page.locator(`[data-simulation="${id}"]:focus-within`);
    for (let presses = 0; presses < 10 && (await focused.count()) === 0; presses += 1)
      await page.keyboard.press('Tab');
    await expect(focused).toBeVisible();
  }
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
  await openStepsArticle(page);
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
