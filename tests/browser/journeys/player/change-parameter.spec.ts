import type { Locator, Page } from '@playwright/test';
import { cue } from '../../support/cues.ts';
import { downtimeShownIn, HEARTBEAT_SECONDS, secondsIn } from '../../support/durations.ts';
import { fixture } from '../../support/fixtures.ts';
import { loadPlayer, PlayerDriver, SEVERAL_PLAYERS_PATH } from '../../support/player.ts';
import { scrollToReadingLine } from '../../support/scrolling.ts';
import { centre, leaveSheet } from '../../support/sheet.ts';
import { expect, test } from '../../support/test.ts';
import { WITH_PANEL } from '../../support/windows.ts';

test.use({ ...WITH_PANEL, contextOptions: { reducedMotion: 'reduce' } });

async function openSteps(page: Page) {
  await loadPlayer(page, SEVERAL_PLAYERS_PATH);
  await scrollToReadingLine(page.locator('#failover'));
  const player = new PlayerDriver(page, 'steps');
  await player.expectState({ ready: true });
  return { player, parameter: page.getByRole('combobox', { name: /heartbeats/i }) };
}

test('Changing a parameter updates the text, draws the previous timeline and takes one click to undo', async ({
  page,
}) => {
  const { player, parameter } = await openSteps(page);
  const box = await parameter.boundingBox();
  expect(Math.min(box?.width ?? 0, box?.height ?? 0)).toBeGreaterThanOrEqual(44);
  const detection = page.locator('.waterfall .length').first();
  const outage = page
    .locator(`.do[data-figure-id="${player.id}"] ~ [data-reading="outage"]`)
    .first();
  const originalTrack = player.root.locator('.original-track');
  await player.revealControls();
  const height = await player.root.evaluate(({ clientHeight }) => clientHeight);
  await player.leaveSheet();

  const originalDetection = (await detection.textContent()) ?? '';
  const originalOutage = (await outage.textContent()) ?? '';
  /** Checks that a value shows its original and then 14 more heartbeats, and returns the new value. */
  const expectLonger = async (value: Locator, original: string): Promise<number> => {
    await expect(value).toContainText(`${original} → `);
    const seconds = secondsIn((await value.textContent())?.split('→')[1]);
    expect(Math.abs(seconds - secondsIn(original) - 14 * HEARTBEAT_SECONDS)).toBeLessThan(1);
    return seconds;
  };

  await parameter.selectOption('20');
  const newDetection = await expectLonger(detection, originalDetection);
  const newOutage = await expectLonger(outage, originalOutage);
  expect(await outage.textContent(), 'each number stays with its unit').not.toMatch(/\d /);
  await player.slider.press('End');
  await expect.poll(async () => secondsIn(await downtimeShownIn(player.root))).toBe(newOutage);
  const reasons = await player.openReasons();
  await expect(reasons.locator('.downtime-bar b').first()).toHaveText(`${newDetection} s`);
  await page.keyboard.press('Escape');
  await expect(originalTrack).toBeVisible();
  await expect(player.root.locator('.timeline-pin')).toHaveText(
    `Before the change: ${secondsIn(originalOutage)} s`,
  );
  expect(await player.root.evaluate(({ clientHeight }) => clientHeight)).toBe(height);

  await player.leaveSheet();
  await page.getByRole('button', { name: 'Undo', exact: true }).press('Enter');
  await expect(parameter).toHaveValue('6');
  await player.leaveSheet();
  await expect(parameter).toBeFocused();
  await expect(detection).toHaveText(originalDetection);
  await expect(originalTrack).toHaveCount(0);

  await parameter.selectOption('2');
  await player.button('Undo change').press('Enter');
  await expect(parameter).toHaveValue('6');
  await expect(outage).toHaveText(originalOutage);
});

test('A changed parameter lasts through its own run, until the text reaches another @desktop', async ({
  page,
}) => {
  const { player, parameter } = await openSteps(page);
  await parameter.selectOption('20');
  await scrollToReadingLine(page.locator('.waterfall > li').last());
  await expect(page.locator('[data-offers="text"]:visible')).toHaveCount(1);
  await expect(parameter).toHaveValue('20');

  await scrollToReadingLine(player.actionLink('move EXMBX NODE2'));
  await expect(parameter).toHaveValue('6');
  await page.locator('[data-offers="run"]:visible').press('Enter');
  await expect(parameter).toHaveValue('20');
});

for (const deviceTag of ['@desktop', '@phone'])
  test(`A setting that prevents the failover leaves the text's values, and says so ${deviceTag}`, async ({
    page,
  }) => {
    await loadPlayer(page, fixture('decisive-settings'));
    const outage = page.locator(cue({ measurement: '"outage".* hang ' }));
    const note = page.locator('p', { has: outage }).locator('.outdated-note');
    const original = (await outage.textContent()) ?? '';
    const parameter = page.getByTitle('Select a different value').first();
    const top = await centre(parameter);

    await parameter.selectOption('10');
    await expect(page.locator('[data-simulation="three-nodes"] .status')).toBeInViewport();
    await leaveSheet(page);
    await expect(note).toBeVisible();
    await expect(note).toMatchAriaSnapshot('- text: /original setting/');
    await expect(outage).toHaveText(original);
    await expect.poll(async () => (await parameter.boundingBox())?.y).toBeCloseTo(top, -1);

    // With a lower threshold, another node takes over sooner, which the text still explains.
    await parameter.selectOption('3');
    await expect(page.locator('.outdated-note')).toHaveCount(0);
    await expect(page.locator(cue({ measurement: '"owner".* hang ' }))).toContainText('→');
  });

for (const overflowAnchor of ['auto', 'none'])
  test(`A parameter stays in place while the player above it grows, with overflow-anchor: ${overflowAnchor} @phone`, async ({
    page,
  }) => {
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    const { player, parameter } = await openSteps(page);
    await page
      .locator('html')
      .evaluate(({ style }, value) => style.setProperty('overflow-anchor', value), overflowAnchor);
    const top = await centre(parameter);
    const offset = await page.evaluate(() => scrollY);
    await parameter.selectOption('20');
    await expect(player.narration).toBeVisible();
    await expect
      .poll(() => page.evaluate(() => scrollY), 'the page makes room')
      .toBeGreaterThan(offset);
    await expect.poll(async () => (await parameter.boundingBox())?.y).toBeCloseTo(top, 0);
  });

for (const [tag, size] of [
  ['@desktop', { width: 1440, height: 900 }],
  ['@phone', { width: 360, height: 600 }],
] as const)
  test(`A parameter plays the run of its own paragraph, in view ${tag}`, async ({ page }) => {
    await page.setViewportSize(size);
    await page.goto(fixture('decisive-settings'));
    const player = new PlayerDriver(page, 'arbitration');
    await scrollToReadingLine(player.inlineAction('power-off NODE1'));
    await player.ready();
    await player.inlineAction('power-off NODE1').press('Enter');
    await player.expectState({ owner: 'NODE2' });
    await player.leaveSheet();

    await page.getByRole('combobox').last().selectOption('1000');
    await expect(player.root).toBeInViewport({ ratio: 0.9 });
    // The figure's first choice is the partition, in which only a short wait lets NODE2 take the disk.
    await expect(player.root.locator('[data-outcome][data-current="true"]')).toHaveAttribute(
      'data-outcome',
      'stolen',
    );
    await player.expectState({ owner: 'NODE2' });
  });
