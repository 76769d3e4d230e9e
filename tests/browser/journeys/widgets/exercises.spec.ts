import type { Locator, Page } from '@playwright/test';
import { expectAccessible } from '../../support/accessibility.ts';
import { installClock } from '../../support/clock.ts';
import { FIXTURE_SITE_PATH, fixture } from '../../support/fixtures.ts';
import { scrollToAndMeasure, topOf, waitUntilStill } from '../../support/scrolling.ts';
import { expect, test } from '../../support/test.ts';

const ARTICLE = fixture('exercises');
const LINK = `${ARTICLE}#exercise-loose-cable`;
const EXERCISE = '[data-exercise=loose-cable]';

const button = (exercise: Locator, name: string): Locator => exercise.getByRole('button', { name });

async function takeSteps(exercise: Locator, ...steps: string[]): Promise<void> {
  for (const step of steps) {
    await exercise.locator(`[data-step=${step}]`).click();
    await waitUntilStill(exercise.page());
    // A reader scrolls to the next button. Otherwise, a click on the same spot counts as a double tap.
    await exercise.dispatchEvent('wheel');
  }
}

async function open(page: Page, url: string): Promise<Locator> {
  await page.goto(url);
  return page.locator(EXERCISE);
}

test('an exercise is failed by haste and passed by checking first', async ({ page }) => {
  const exercise = await open(page, LINK);
  await takeSteps(exercise, 'activate');
  await button(exercise, 'Finish').click();
  await expect(exercise).toHaveAttribute('data-result', 'missed');
  await expect(exercise.getByRole('row', { name: 'Data loss' })).toContainText('1,719');
  await expect(exercise.locator('[data-feedback]')).toHaveCount(3);

  await button(exercise, 'Try again').click();
  await expect(exercise).not.toHaveAttribute('data-result');
  await takeSteps(exercise, 'disks', 'activate');
  await button(exercise, 'Undo').click();
  await page.reload();
  await expect(exercise.locator('[data-state=cut]')).toBeVisible();
  await takeSteps(exercise, 'cable', 'mount');
  await button(exercise, 'Finish').click();
  await expect(exercise).toHaveAttribute('data-result', 'met');
});

test('a double click takes a step once', async ({ page }) => {
  const exercise = await open(page, LINK);
  await exercise.locator('[data-step=cable]').dblclick();
  await waitUntilStill(page);
  await button(exercise, 'Undo').click();
  await expect(exercise.locator('.exercise-workbench')).toHaveAttribute('data-has-acted', 'false');
});

test('a double tap takes one step, although the finger slips and the page moves @phone', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await installClock(page);
  const exercise = await open(page, LINK);
  const outputs = exercise.locator('.exercise-log > div:has(> span)');
  const repair = exercise.locator('[data-step=cable]');
  await expect(repair).toBeVisible();
  await page.clock.pauseAt(Date.now() + 600_000);
  const { x, y, height } = await scrollToAndMeasure(repair);
  await page.touchscreen.tap(x + 100, y + height / 2);
  await page.clock.runFor(200);
  await expect(outputs).toHaveCount(1);

  // A page that is moving can bring any step under the finger.
  const other = exercise.locator('[data-step=activate]');
  await expect(async () => {
    await other.evaluate((step, top) => scrollBy(0, step.getBoundingClientRect().top - top), y);
    expect(await topOf(other)).toBeCloseTo(y, -1);
  }).toPass();
  await page.touchscreen.tap(x + 135, y + height / 2);
  await page.clock.runFor(100);
  await expect(outputs).toHaveCount(1);

  await test.step('the keyboard works at once, and a deliberate tap soon after', async () => {
    await exercise.locator('[data-step=disks]').press('Enter');
    await page.clock.runFor(2_000);
    await expect(outputs).toHaveCount(2);
    await exercise.locator('[data-step=mount]').tap();
    await page.clock.runFor(100);
    await expect(outputs).toHaveCount(3);
  });
});

test('two faults look and sound the same until they are checked, which works by keyboard', async ({
  page,
}) => {
  const exercise = await open(page, ARTICLE);
  const twin = page.locator('[data-exercise=failed-disk]');
  for (const locator of [twin, exercise]) {
    await button(locator, 'Start').press('Enter');
    await expect(locator.locator('[data-step=copy]')).toBeFocused();
  }
  expect(await exercise.locator('.exercise-body').innerHTML()).toBe(
    await twin.locator('.exercise-body').innerHTML(),
  );
  await expect(exercise.locator('.worked-example')).toBeHidden();
  for (const key of ['Tab', 'Enter']) await page.keyboard.press(key);
  await expect(exercise.getByRole('log')).toContainText('No link');
  await expectAccessible(page, EXERCISE);
  await button(exercise, 'Finish').press('Enter');
  await expect(exercise.locator('.exercise-headline')).toBeFocused();
  await expectAccessible(page, EXERCISE);
});

test('a damaged link starts afresh, and a shared attempt opens and replays', async ({
  page,
  context,
}) => {
  const exercise = await open(page, `${LINK}=disks,activ`);
  await expect(exercise.getByRole('alert')).toBeInViewport();
  await takeSteps(exercise, 'activate');
  await button(exercise, 'Finish').click();
  await button(exercise, 'Share').click();
  await test.step('a reload keeps the reading position', async () => {
    const next = page.locator('[data-exercise=failed-disk]');
    await next.evaluate((element) => element.scrollIntoView({ block: 'center' }));
    await page.reload();
    await expect(exercise).toHaveAttribute('data-result', 'missed');
    await expect(next).toBeInViewport({ ratio: 1 });
  });
  const other = await context.newPage();
  const shared = await open(other, page.url());
  await expect(shared).toHaveAttribute('data-result', 'missed');
  await shared.getByRole('link', { name: 'Replay' }).click();
  await expect(other.locator('[data-simulation]')).toHaveAttribute('data-instant', '15000000');
  await expect(other).toHaveURL(/playground\/#design=lcr;copyDurationPerLog=30000;run=/);

  await test.step('the embedded page of earlier replay links still opens', async () => {
    await other.goto(
      `${FIXTURE_SITE_PATH}embed/exercises/loose-cable/${new URL(other.url()).hash.replace(/^.*;run=/, '#run=')}`,
    );
    await expect(other.locator('[data-simulation]')).toHaveAttribute('data-instant', '15000000');
  });
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false, expectedErrors: [/^failed: \S+\.js csp$/] });

  test('the archive links to a worked example', async ({ page }) => {
    await page.goto(`${FIXTURE_SITE_PATH}archive/`);
    await page.locator(`a[href$="/exercises/#exercise-loose-cable"]`).click();
    await expect(page.locator(`${EXERCISE} .worked-example`)).toBeVisible();
    await expect(page.locator(EXERCISE).getByRole('button')).toHaveCount(0);
  });
});

for (const [device, width, height] of [
  ['@phone', 390, 664],
  ['@desktop', 1440, 900],
] as const) {
  test(`a started exercise shows its targets and its first choices ${device}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    const exercise = await open(page, ARTICLE);
    await button(exercise, 'Start').click();
    await expect(exercise.locator('[data-step=copy]')).toBeFocused();
    await expect(exercise.locator('.exercise-headline > p')).toBeInViewport({ ratio: 1 });
    await expect(exercise.locator('[data-step]').first()).toBeInViewport({ ratio: 1 });
  });
}

test('an action brings the diagram and a scheduled power cut into view @phone', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto(ARTICLE);
  const exercise = page.locator('[data-exercise=power-cut]');
  await button(exercise, 'Start').click();
  for (const step of ['network', 'wait']) {
    await takeSteps(exercise, step);
    await expect(exercise.locator('.cluster-diagram')).toBeInViewport({ ratio: 0.99 });
    await expect(exercise.locator('.exercise-finish')).toHaveAttribute('data-suggested', 'false');
  }
  await expect(exercise.locator('[data-scheduled]')).toBeInViewport({ ratio: 1 });
});

for (const [width, height] of [
  [390, 664],
  [375, 553],
] as const) {
  test(`a harmful action shows its loss, its output and Finish at ${width}×${height} @phone`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    const exercise = await open(page, ARTICLE);
    const output = exercise.locator('.exercise-log > :last-child');
    const loss = exercise.locator('.exercise-headline .cost.data');
    await button(exercise, 'Start').click();
    await takeSteps(exercise, 'copy');
    await expect(output).toBeInViewport({ ratio: 1 });
    await expect(loss).toHaveCount(0);
    await takeSteps(exercise, 'activate');
    await expect(exercise.locator('.cluster-diagram')).toBeInViewport({ ratio: 0.5 });
    await expect(output).toBeInViewport({ ratio: 0.99 });
    await expect(loss).toContainText('1,719');
    await expect(output.locator('[data-tone=failed]')).toContainText('1,719');
    await expect(exercise.locator('.array-title i').first()).toHaveText('Old copy');
    await expect(button(exercise, 'Finish')).toBeInViewport({ ratio: 1 });
  });
}

test('the status takes the place of the hidden header @phone', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const exercise = await open(page, ARTICLE);
  await button(exercise, 'Start').click();
  await expect(exercise.locator('[data-step=copy]')).toBeFocused();
  await waitUntilStill(page);
  await scrollToAndMeasure(exercise.locator('[data-step=seed]'));
  await expect(page.locator('html')).toHaveAttribute('data-header-hidden');
  expect(await exercise.locator('.exercise-headline').boundingBox()).toMatchObject({ y: 0 });
});
