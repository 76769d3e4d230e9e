// The longest endings after two failures.
import { fixture } from '../support/fixtures.ts';
import { panelProblemsOf } from '../support/panel.ts';
import { PlayerDriver } from '../support/player.ts';
import { expect, test } from '../support/test.ts';
import { SMALL_PHONE } from '../support/windows.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

for (const [article, id, failures, tag] of [
  ['tall-figures', 'scr', ['purge-mailbox SG1', 'cut SERVER1.public'], ''],
  ['tall-figures', 'scr', ['fail L', 'fail E-2'], '@deep'],
  ['quiz-per-design', 'lcr', ['stop-service replication', 'fail L'], '@deep'],
] as const)
  for (const [viewport, device] of [
    [SMALL_PHONE, '@phone'],
    [{ width: 1280, height: 720 }, '@desktop'],
  ] as const)
    test(`In ${id}, the endings after ${failures.join(' and ')} fit ${device} ${tag}`, async ({
      page,
    }) => {
      await page.setViewportSize(viewport);
      await page.goto(`${fixture(article)}#${id}`);
      const player = new PlayerDriver(page, id);
      await player.ready();
      for (const action of failures) {
        await player.root.locator('[data-opens=actions]').first().press('Enter');
        await player.root.locator(`[data-action="${action}"]:visible`).last().press('Enter');
        await expect(player.mainButton).toBeVisible();
      }
      await player.expectEnding('down');
      const expectFit = async (): Promise<void> => {
        // A sheet's panel may grow at the diagram's expense, so that it keeps every warning.
        const cutLines = async (): Promise<readonly string[]> =>
          (await panelProblemsOf(player.root)).filter((problem) => problem.startsWith('cut off'));
        await expect.poll(cutLines).toEqual([]);
        await expect(player.root.locator('.run-details')).toBeInViewport({ ratio: 0.99 });
        await expect(player.mainButton).toBeInViewport({ ratio: 0.99 });
      };
      await expectFit();
      const costLines = await player.mainButton
        .locator('small')
        .evaluate(
          (cost) => cost.clientHeight / Number.parseFloat(getComputedStyle(cost).lineHeight),
        );
      expect(Math.round(costLines)).toBeLessThanOrEqual(2);
      const label = await player.mainButton.textContent();
      await player.mainButton.press('Enter');
      await expect(player.mainButton).not.toHaveText(label ?? '');
      await expectFit();
    });

/** Counts the lines of text in an element. */
const countLines = (element: Element): number => {
  const range = new Range();
  const texts = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
  const lines: DOMRect[] = [];
  while (texts.nextNode()) {
    range.selectNodeContents(texts.currentNode);
    for (const box of range.getClientRects()) {
      const middle = box.y + box.height / 2;
      if (!lines.some(({ top, bottom }) => top < middle && middle < bottom)) lines.push(box);
    }
  }
  return lines.length;
};

for (const [article, id, failures, ending] of [
  ['player-with-quiz', 'scc-two-nodes', ['cut private', 'cut NODE1.public'], 'restored'],
  ['tall-figures', 'scr', ['fail L', 'fail E-2'], 'down'],
] as const)
  test(`In ${id}, a long ending keeps the timeline in place, its cause, and a button of two lines @desktop`, async ({
    page,
  }) => {
    await page.setViewportSize({ width: 1280, height: 720 });
    await page.goto(fixture(article));
    const player = new PlayerDriver(page, id);
    await player.ready();
    const places = [];
    for (const action of failures) {
      await player.root.locator('[data-opens=actions]').first().press('Enter');
      await player.root.locator(`[data-action="${action}"]:visible`).last().press('Enter');
      await player.expectEnding();
      await expect.poll(() => panelProblemsOf(player.root)).toEqual([]);
      expect(await player.mainButton.evaluate(countLines)).toBeLessThanOrEqual(2);
      places.push((await player.root.locator('.time-line > .track').boundingBox())?.y);
    }
    await player.expectEnding(ending);
    await expect(player.root.locator('.run-cause')).toBeInViewport({ ratio: 0.99 });
    expect(places[1]).toBe(places[0]);
  });
