// An article in which the author has written only what the text means.
import { paragraphWithCue } from '../support/cues.ts';
import { secondsIn } from '../support/durations.ts';
import { fixture } from '../support/fixtures.ts';
import { PlayerDriver } from '../support/player.ts';
import { scrollToReadingLine } from '../support/scrolling.ts';
import { expect, test } from '../support/test.ts';
import { PINNED_PHONE } from '../support/windows.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const MINUTE = 60_000;
const START = 60_200;

for (const [tag, size] of [
  ['@desktop', { width: 1280, height: 720 }],
  ['@phone', PINNED_PHONE],
] as const)
  test(`A failure, a repair and a second failure need no attributes but their actions ${tag}`, async ({
    page,
  }) => {
    await page.setViewportSize(size);
    await page.goto(fixture('three-servers'));
    const player = new PlayerDriver(page, 'three-servers');
    const readings = await page.locator('[data-reading]').allTextContents();
    expect(readings.map((text) => Math.round(secondsIn(text)))).toEqual([7, 45, 45]);

    await player.ready();

    await test.step('the figure builds up with the text', async () => {
      const lock = player.diagram.locator('[data-holds="data"] > .disk-lock').first();
      const quorumDisk = player.diagram.locator('[data-part="Q"]').first();
      const paragraphs = paragraphWithCue(page, { headline: '.' });
      for (const [index, parts] of [
        [false, false],
        [true, false],
        [true, true],
      ].entries()) {
        await scrollToReadingLine(paragraphs.nth(index));
        await expect(paragraphs.nth(index)).toHaveAttribute('data-now');
        await expect(player.diagram).toBeInViewport({ ratio: 0.9 });
        const isShown = (part: typeof lock) =>
          part.evaluate((element) =>
            element.checkVisibility({ visibilityProperty: true, opacityProperty: true }),
          );
        await expect.poll(() => Promise.all([lock, quorumDisk].map(isShown))).toEqual(parts);
      }
    });

    for (const [index, [action, owner]] of (
      [
        ['power-off NODE1', 'NODE2'],
        ['power-on NODE1', 'NODE2'],
        ['power-off NODE2', 'NODE3'],
      ] as const
    ).entries())
      await test.step(action, async () => {
        const minutesShown = async (): Promise<number> =>
          Math.floor(
            (Number(await player.root.getAttribute('data-instant')) - START - 1) / (5 * MINUTE),
          ) * 5;
        await scrollToReadingLine(player.inlineAction(action));
        await expect.poll(minutesShown).toBe(index * 5);
        await player.expectState({ owner, service: 'online' });
        await player.inlineAction(action).press('Enter');
        // A button offers to start again once its run has ended.
        await expect(player.inlineAction(action)).toHaveClass(/restart/);
        await player.expectState({ owner, service: 'online', playing: false });
        expect(await minutesShown()).toBe(index * 5);
      });
  });
