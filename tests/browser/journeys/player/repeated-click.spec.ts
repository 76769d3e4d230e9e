// Activating an action link twice must neither interrupt the run nor trigger another fault.
import type { Locator, Page } from '@playwright/test';
import { advanceClock } from '../../support/clock.ts';
import { openPlayerWithClockPaused } from '../../support/player.ts';
import { scrollToAndMeasure } from '../../support/scrolling.ts';
import { expect, test } from '../../support/test.ts';
import { WITH_PANEL } from '../../support/windows.ts';

test.use(WITH_PANEL);

const POWER_OFF_NODE1 = 'power-off NODE1';

const tappedPoints = new WeakMap<Page, { readonly x: number; readonly y: number }>();

/** Taps the point where the link was at the first tap, because showing the player moves the text. */
async function tapSameSpot(link: Locator): Promise<void> {
  const page = link.page();
  let point = tappedPoints.get(page);
  if (!point) {
    const { x, y, width, height } = await scrollToAndMeasure(link);
    point = { x: x + width / 2, y: y + height / 2 };
    tappedPoints.set(page, point);
  }
  await page.touchscreen.tap(point.x, point.y);
}

const inputMethods: Readonly<Record<string, (link: Locator) => Promise<void>>> = {
  'by mouse @desktop': (link) => link.click(),
  // The first tap opens the player's panel in the link's place, so the second tap lands on it.
  'by touch @phone': tapSameSpot,
  'by Enter @desktop': (link) => link.press('Enter'),
};

for (const [inputMethod, activate] of Object.entries(inputMethods)) {
  for (const pause of [0, 1_000]) {
    const deepTag = pause > 0 && inputMethod.startsWith('by mouse') ? '' : '@deep';
    test(`On a slow CPU, activating an action link again ${inputMethod} after ${pause} ms does not interrupt the run ${deepTag}`, async ({
      page,
    }) => {
      const player = await openPlayerWithClockPaused(page);
      const cdpSession = await page.context().newCDPSession(page);
      await cdpSession.send('Emulation.setCPUThrottlingRate', { rate: 4 });
      await activate(player.inlineAction(POWER_OFF_NODE1));
      await advanceClock(page, pause);
      await activate(player.inlineAction(POWER_OFF_NODE1));
      // Throttling keeps a CPU core busy, and the rest of the test only observes the result.
      await cdpSession.send('Emulation.setCPUThrottlingRate', { rate: 1 });
      await advanceClock(page, 3_000);
      await player.expectState({ service: 'down', playing: true });
      await player.openEvents();
      await expect(player.log.locator('[data-action="true"]')).toHaveText([/You power off NODE1/]);
    });
  }
}
