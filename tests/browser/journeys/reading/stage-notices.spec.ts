import { openPlayerWithClockPaused, openStepsPlayer } from '../../support/player.ts';
import { scrollToReadingLine } from '../../support/scrolling.ts';
import { expect, test } from '../../support/test.ts';

for (const viewport of [
  { width: 1366, height: 680 },
  { width: 1440, height: 900 },
])
  test(`At ${viewport.width} px, the text and the reader take turns without moving the player @desktop`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    const player = await openStepsPlayer(page);
    await player.act('power-off NODE2');
    await expect(player.narration).toHaveAttribute('data-ending');
    const instant = await player.playbackPosition();
    await scrollToReadingLine(page.locator('.waterfall > li').nth(3));
    await player.expectState({ owner: 'NODE2' });
    const offer = player.root.locator('.player-tools [data-offers="run"]');
    const box = await player.root.boundingBox();

    await expect(offer).toBeInViewport({ ratio: 0.99 });
    await expect(page.locator('.follow-text')).toBeHidden();
    await offer.click();
    await player.expectState({ owner: 'none', instant });
    await expect(player.narration).toHaveAttribute('data-ending');
    await page.mouse.wheel(0, viewport.height / 3 - 10);
    await player.expectState({ instant });

    await scrollToReadingLine(page.locator('.waterfall > li').nth(6));
    await player.expectState({ owner: 'NODE2' });
    expect(await player.root.boundingBox()).toEqual(box);
    await player.slider.press('End');
    await player.button('Reset').click();
    await expect(offer).toBeHidden();
  });

test('A button whose result is already on the stage replays the change @desktop', async ({
  page,
}) => {
  await page.goto('articles/high-availability-fundamentals/');
  // The first button of the protection figure names its initial state.
  const buttons = await page.locator('.do[data-do^="{"]:not([data-figure-id="protection"])').all();
  expect(buttons.length).toBeGreaterThan(0);
  for (const button of buttons) {
    const status = page.locator(
      `[data-widget="${await button.getAttribute('data-figure-id')}"] [role="status"]`,
    );
    await scrollToReadingLine(button);
    await expect(status).toBeVisible();
    await expect(button).toHaveRole('button');
    const seen = await status.evaluateHandle((band) => {
      const texts = new Set([band.textContent]);
      new MutationObserver(() => texts.add(band.textContent)).observe(band, {
        subtree: true,
        childList: true,
        characterData: true,
      });
      return texts;
    });
    // The first press may select another state of the same paragraph. The second always replays.
    await button.press('Enter');
    await button.press('Enter');
    await expect.poll(() => seen.evaluate((texts) => texts.size)).toBeGreaterThan(1);
  }
});

test('A simulation that repeats a scenario has start buttons of its own @desktop', async ({
  page,
}) => {
  await page.goto('articles/local-continuous-replication/');
  const first = await page.locator('#lcr [data-start]').allTextContents();
  const later = await page.locator('#lcr-damage [data-start]').allTextContents();
  expect(later.filter((label) => !first.includes(label))).toHaveLength(2);
});

test('With reduced motion, a button whose ending is on the stage shows the start again first @desktop', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const player = await openPlayerWithClockPaused(page, openStepsPlayer);
  const handoff = player.actionLink('move EXMBX NODE2');
  await handoff.dispatchEvent('click');
  await player.expectState({ owner: 'NODE2' });
  await handoff.dispatchEvent('click');
  await player.expectState({ owner: 'NODE1' });
  await page.clock.runFor(1_000);
  await player.expectState({ owner: 'NODE2' });
});

test('A link to a figure does not announce a run that the reader has not made @desktop', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  for (const id of ['uptime-strip', 'years']) {
    await page.goto(`articles/high-availability-fundamentals/#${id}`);
    await expect(page.locator(`#${id} astro-island:not([ssr])`)).toBeAttached();
    await expect(page.locator(`[data-on-stage] > #${id}`)).toBeInViewport();
    await expect(page.locator('.follow-text span')).toBeHidden();
  }
  await expect(page.locator('.follow-text')).toBeHidden();
});
