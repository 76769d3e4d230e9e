import type { Locator } from '@playwright/test';
import { advanceClock } from '../../support/clock.ts';
import { openPlayerWithClockPaused } from '../../support/player.ts';
import { expect, test } from '../../support/test.ts';
import { WITH_PANEL } from '../../support/windows.ts';

test.use(WITH_PANEL);

for (const [gesture, tag] of [
  ['click', '@desktop'],
  ['tap', '@phone'],
] as const)
  test(`A ${gesture} opens More, whose tools pause the run and open the event log ${tag}`, async ({
    page,
  }) => {
    const player = await openPlayerWithClockPaused(page);
    const select = async (control: Locator): Promise<void> => {
      // The page ignores a click that closely follows a scroll or another click.
      await advanceClock(page, 1_000);
      await control[gesture]();
    };
    await select(player.plug);
    await player.expectState({ playing: true });
    await expect(player.root).toBeInViewport({ ratio: 0.999 });
    // A smooth scroll runs on the real clock, and would keep extending the time without clicks.
    await player.root.evaluate(() => scrollBy({ top: 1, behavior: 'instant' }));
    await select(player.button('More'));
    await select(player.button('Pause animation'));
    await player.expectState({ playing: false });
    await expect(player.button('Play animation')).toBeVisible();
    await select(player.eventsButton);
    await expect(player.log).toBeVisible();
    await expect(player.button('More')).toHaveAttribute('aria-expanded', 'false');
  });
