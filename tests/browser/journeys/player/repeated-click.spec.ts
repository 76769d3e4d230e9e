// Activating an action link twice must neither interrupt the run nor trigger another fault.
import { advanceClock } from '../../support/clock.ts';
import { loadPausedPlayer } from '../../support/player.ts';
import { scrollToAndMeasure } from '../../support/scrolling.ts';
import { expect, test } from '../../support/test.ts';
import { WITH_PANEL } from '../../support/windows.ts';

test.use(WITH_PANEL);

for (const method of ['mouse @desktop', 'touch @phone', 'Enter @desktop'])
  for (const pause of [0, 1_000]) {
    const deepTag = pause > 0 && method.startsWith('mouse') ? '' : '@deep';
    test(`On a slow CPU, activating an action again after ${pause} ms does not interrupt the run, by ${method} ${deepTag}`, async ({
      page,
      hasTouch,
    }) => {
      const player = await loadPausedPlayer(page);
      const link = player.inlineAction('power-off NODE1');
      const { x, y, width, height } = await scrollToAndMeasure(link);
      const activate = (): Promise<void> => {
        // The first tap opens the player's panel in the link's place, so the second tap lands on it.
        if (hasTouch) return page.touchscreen.tap(x + width / 2, y + height / 2);
        return method.startsWith('mouse') ? link.click() : link.press('Enter');
      };
      const cdpSession = await page.context().newCDPSession(page);
      await cdpSession.send('Emulation.setCPUThrottlingRate', { rate: 4 });
      await activate();
      await advanceClock(page, pause);
      await activate();
      // Throttling keeps a CPU core busy, and the rest of the test only observes the result.
      await cdpSession.send('Emulation.setCPUThrottlingRate', { rate: 1 });
      await advanceClock(page, 3_000);
      await player.expectState({ service: 'down', playing: true });
      await player.openEvents();
      await expect(player.log.locator('[data-action="true"]')).toHaveText([/You power off NODE1/]);
    });
  }
