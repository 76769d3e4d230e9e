import { expectAccessible } from '../../support/accessibility.ts';
import { fixture } from '../../support/fixtures.ts';
import { loadPausedPlayer, loadPlayer } from '../../support/player.ts';
import { markedTextOf } from '../../support/reading.ts';
import { expect, test } from '../../support/test.ts';

const PATH = fixture('presentation');

test.use({ viewport: { width: 1280, height: 720 } });

test('a teacher presents an article from start to end by keyboard @desktop', async ({ page }) => {
  const player = await loadPausedPlayer(page, PATH);
  const control = page.getByRole('button', { name: 'Present', exact: true });
  const position = page.locator('.slide-position');
  const correctChoice = page.locator('.slide [data-correct]');
  const slider = page.locator('#heartbeats').getByRole('slider');
  const press = async (key: string, expectedStep: number): Promise<void> => {
    await page.keyboard.press(key);
    await expect(position).toHaveText(`${expectedStep} / 7`);
    // A paused clock draws no frames.
    await page.clock.runFor(100);
  };

  await test.step('a quiz hides its run until the next press', async () => {
    await control.focus();
    await press('Enter', 1);
    await expect(page.locator('.scene-text').filter({ visible: true })).toHaveCount(0);
    await expect(page.locator('.slide .guess')).toHaveCount(2);
    await expect(correctChoice).toHaveCount(0);
    await press('PageDown', 2);
    await expect(correctChoice).toBeVisible();
    await player.expectState({ playing: true });
  });

  await test.step('a press finishes the run, and going back asks again', async () => {
    await press('PageDown', 2);
    await player.expectState({ playing: false, owner: 'NODE2' });
    await press('PageUp', 1);
    await expect(correctChoice).toHaveCount(0);
    await player.expectState({ owner: 'NODE1' });
    await page.locator('.slide .guess').first().focus();
    await press('Enter', 2);
    await press('ArrowRight', 2);
    await press('ArrowRight', 3);
  });

  await test.step('the press after a failure of the teacher’s own returns to the story', async () => {
    await player.diagram.locator('[data-press]').visible().first().press('Enter');
    await player.expectState({ playing: true });
    await press('PageDown', 3);
    await player.expectState({ playing: false, owner: 'NODE1' });
  });

  await test.step('a button plays, and going back shows its result', async () => {
    await press('PageDown', 4);
    await expect(page.locator('.slide-caption')).toHaveText(
      (await page.locator('.do[data-do^="move"]').textContent()) ?? '',
    );
    await press('PageDown', 4);
    await press('PageDown', 5);
    await press('ArrowLeft', 4);
    await player.expectState({ playing: false, owner: 'NODE2' });
    await press('PageDown', 5);
  });

  await test.step('a slider keeps only its arrow keys', async () => {
    const value = await slider.inputValue();
    await slider.focus();
    await press('ArrowRight', 5);
    await expect(slider).not.toHaveValue(value);
    await press('PageDown', 5);
    await expect(slider).toHaveValue(value);
  });

  await test.step('a widget’s button plays too, and a press finishes it', async () => {
    await press('PageDown', 6);
    await press('PageDown', 6);
    await expect(slider).toHaveValue('10');
  });

  await test.step('the summary is the last step', async () => {
    await press('PageDown', 7);
    await press('PageDown', 7);
    await expect(page.getByRole('listitem')).toHaveCount(2);
    await expect(page.getByRole('status')).toContainText(/7\D+7/);
  });

  await test.step('Escape returns to the paragraph, where the next presentation starts', async () => {
    await press('PageUp', 6);
    await press('PageUp', 5);
    await page.keyboard.press('Escape');
    await expect(markedTextOf(page)).toBeInViewport();
    await expect(control).toBeFocused();
    await press('Enter', 5);
  });
});

test('leaving full screen closes an open menu, or else the presentation @desktop', async ({
  page,
}) => {
  const player = await loadPlayer(page, PATH);
  const isFullScreen = (): Promise<boolean> => page.evaluate(() => !!document.fullscreenElement);
  const leaveFullScreen = async (): Promise<void> => {
    await expect.poll(isFullScreen).toBe(true);
    await page.evaluate(() => document.exitFullscreen());
  };
  await page.locator('.present').click();
  await expect(page.locator('.slide-bar')).toBeVisible();
  await expectAccessible(page);
  await player.part('array').press('Enter');
  await expect(player.partMenu).toBeVisible();
  await leaveFullScreen();
  await expect(player.partMenu).toBeHidden();
  await page.keyboard.press('PageDown');
  await leaveFullScreen();
  await expect(page.locator('.slide')).toHaveCount(0);
});

test('only an article with a stage on screen can be presented @desktop', async ({ page }) => {
  const control = page.locator('.present');
  await page.goto(PATH);
  await expect(control).toBeVisible();
  await page.emulateMedia({ media: 'print' });
  await expect(control).toBeHidden();
  await page.emulateMedia({ media: 'screen' });
  await page.setViewportSize({ width: 844, height: 390 });
  await expect(control).toBeHidden();
  await page.goto(fixture('long-text'));
  await expect(control).toHaveCount(0);
});

test('a press answers the question that a figure asks, and the next one goes on @desktop', async ({
  page,
}) => {
  await page.goto(fixture('presented-votes'));
  await page.locator('.present').click();
  await expect(page.locator('[data-presented] astro-island[ssr]')).toHaveCount(0);
  const guesses = page.locator('[data-presented] .guess');
  await expect(guesses.first()).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(guesses).toHaveCount(0);
  await expect(page.locator('.slide-position')).toHaveText('1 / 2');
  await page.keyboard.press('PageDown');
  await expect(page.locator('.slide-position')).toHaveText('2 / 2');
});
