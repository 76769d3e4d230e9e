import type { Locator, Page } from '@playwright/test';
import { expectAccessible } from '../../support/accessibility.ts';
import { installClock } from '../../support/clock.ts';
import { fixture } from '../../support/fixtures.ts';
import { scrollToReadingLine } from '../../support/scrolling.ts';
import { backButtonOf, centre, expectBackAt, sheetOf } from '../../support/sheet.ts';
import { expect, test } from '../../support/test.ts';
import { cue } from '../../support/cues.ts';

const PATH = fixture('lcr-procedure');
const INSTALLATION_PATH = fixture('scc-procedure');

const stepWith = (page: Page, command: string): Locator =>
  page.locator('.procedure-step', { has: page.locator('pre', { hasText: command }) }).first();

async function openWalkthrough(page: Page): Promise<Locator> {
  await page.goto(PATH);
  const figure = page.locator('[data-widget="walkthrough"]');
  await expect(figure).toHaveAttribute('data-ready', 'true');
  return figure;
}

async function expectStillsOnly(page: Page): Promise<void> {
  await expect(page.locator('.step-still:visible')).toHaveCount(2);
  await expect(
    page.locator(
      '.walkthrough:visible, .simulate:visible, .code-bar :is(a, [role], button):visible',
    ),
  ).toHaveCount(0);
  await expect(page.locator('.command-output').first()).toBeVisible();
}

test('the walkthrough follows the steps and agrees with their output @desktop', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const figure = await openWalkthrough(page);
  // The animation switch is the only control, and must not stop the figure from following the text.
  await figure.getByRole('button').click();
  const checks = await page.locator('.procedure-step:has([data-check="copy"])').all();
  expect(checks.length).toBeGreaterThan(1);
  for (const step of checks) {
    await scrollToReadingLine(step);
    const [, queue = ''] = /CopyQueueLength +: (\d+)/.exec(await step.innerText()) ?? [];
    await expect(figure.locator('[data-length]')).toHaveAttribute('data-length', queue);
  }

  await test.step('the drive letters change places, and a heading keeps the state', async () => {
    await scrollToReadingLine(page.locator(cue({ state: 'new-copy' })));
    await expect(figure.locator('[data-role="active"] [data-holds="database"] b')).toHaveText(
      /^E:.*F/,
    );
    await scrollToReadingLine(page.locator('#another-method'));
    await expect(figure.locator('[data-active]')).toHaveAttribute('data-active', '1');
  });

  await test.step('Copy leaves out the output', async () => {
    const step = stepWith(page, 'Get-StorageGroupCopyStatus');
    await step.locator('.copy').click();
    expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(
      /^Get-.*Format-List$/,
    );
  });

  await page.emulateMedia({ media: 'print' });
  await expectStillsOnly(page);
});

test('Simulate shows the state before a command and then its effect, without scrolling @desktop', async ({
  page,
}) => {
  await installClock(page);
  const figure = await openWalkthrough(page);
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 60_000));
  const link = figure.locator('.shipping-link');
  for (const [command, before, after, key] of [
    ['Suspend-', 'running', 'suspended', null],
    ['Resume-', 'suspended', 'running', 'Enter'],
    ['Update-', 'suspended', 'seeding', 'Space'],
  ] as const) {
    const button = stepWith(page, command).locator('.simulate');
    await button.evaluate((element) =>
      scrollBy(0, element.getBoundingClientRect().top - 0.4 * innerHeight),
    );
    await expect(link).toHaveAttribute('data-link', after);
    const box = await button.boundingBox();
    await (key ? button.press(key) : button.click());
    await expect(link).toHaveAttribute('data-link', before);
    await page.clock.fastForward(3_000);
    await expect(figure.locator('[data-command]')).toHaveAttribute('data-command', 'after');
    await expect(link).toHaveAttribute('data-link', after);
    expect(await button.boundingBox()).toEqual(box);
  }
});

test('a step without a command can be simulated too @desktop', async ({ page }) => {
  await page.goto(INSTALLATION_PATH);
  const figure = page.locator('[data-widget="walkthrough"]');
  await expect(figure).toHaveAttribute('data-ready', 'true');
  const step = page.locator(cue({ state: 'failed-over' }));
  await scrollToReadingLine(step);
  await step.locator('.simulate').press('Enter');
  await expect(figure.locator('[data-command]')).not.toHaveAttribute('data-command', 'after');
});

test('a phone shows stills, and Simulate opens the walkthrough as a sheet @phone', async ({
  page,
}) => {
  await expect(await openWalkthrough(page)).toBeHidden();
  await expect(page.locator('.step-still .cluster-diagram').first()).toBeVisible();
  const button = stepWith(page, 'Suspend-').locator('.simulate');
  const top = await centre(button);
  await button.tap();
  await expect(sheetOf(page).locator('[data-length="4"]')).toBeInViewport();
  await expect(sheetOf(page).locator('[data-command="after"]')).toBeInViewport();
  await expectAccessible(page, '.walkthrough');
  await backButtonOf(page).tap();
  await expectBackAt(button, top);
});

test('simulated tables fit, and the whole command stays in view above the sheet @phone', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto(INSTALLATION_PATH);
  const overflows = await page
    .locator('.command-output > pre')
    .evaluateAll((outputs) => outputs.map((output) => output.scrollWidth - output.clientWidth));
  expect(Math.max(...overflows)).toBe(0);
  const step = stepWith(page, 'Move-ClusteredMailboxServer');
  await step.locator('.simulate').tap();
  await expect(sheetOf(page)).toHaveAttribute('data-ready', 'true');
  const command = step.locator('pre > code');
  await expect(command).toBeInViewport({ ratio: 1 });
  const commandEnd = await command.evaluate((element) => element.getBoundingClientRect().bottom);
  expect((await sheetOf(page).boundingBox())?.y).toBeGreaterThanOrEqual(commandEnd);
});

test.describe('without JavaScript', () => {
  // Chromium reports the preloaded scripts as blocked.
  test.use({ javaScriptEnabled: false, expectedErrors: [/\.js csp$/] });

  test('each procedure has a still and no buttons @desktop', async ({ page }) => {
    await page.goto(PATH);
    await expectStillsOnly(page);
  });
});
