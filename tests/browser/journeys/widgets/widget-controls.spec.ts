import type { Locator, Page } from '@playwright/test';
import { openCase } from '../../figures/open-case.ts';
import { expect, test } from '../../support/test.ts';
import { pressTool } from '../../support/tools.ts';
import { WITH_PANEL } from '../../support/windows.ts';

test.use(WITH_PANEL);
test.use({ reducedMotion: 'reduce', fullFrameRate: true });

const PLAYBACK = ['Play', 'Previous step', 'Next step'];

const button = (widget: Locator, name: string): Locator =>
  widget.getByRole('button', { name, exact: true });

/** Waits until the widget has loaded, and checks the order of the buttons in its control row. */
async function expectControls(widget: Locator, names: readonly string[]): Promise<void> {
  await widget.scrollIntoViewIfNeeded();
  await expect(button(widget, names.at(-1) ?? '')).toBeEnabled();
  const labels = await widget
    .locator('.widget-controls button')
    .evaluateAll((buttons) => buttons.map((element) => element.ariaLabel ?? element.textContent));
  expect(labels).toEqual(names);
}

/** Selects Share, and opens the link in a newly loaded page. */
async function shareAndReload(page: Page, widget: Locator, fragment: RegExp): Promise<void> {
  await pressTool(widget, 'Share');
  await expect(page).toHaveURL(fragment);
  await page.reload();
}

test('A reader steps through, shares and resets a quorum failure', async ({ page }) => {
  const widget = await openCase(page, 'quorum-simulator');
  const headline = widget.locator('.status b').first();
  await expectControls(widget, ['Play', 'Break something', 'More']);
  await button(widget, 'Play').press('Enter');
  await expectControls(widget, [...PLAYBACK, 'Break something', 'Reset', 'More']);
  await button(widget, 'Force quorum').press('Enter');
  await shareAndReload(page, widget, /#quorum-simulator=.*do=cut\+link,force-quorum\+first;step=2/);
  await expect(headline).toHaveText('Split-brain: both partitions are active');
  await expect(headline).toBeInViewport();
  await button(widget, 'Previous step').press('Enter');
  await expect(headline).toHaveText('The second site keeps quorum');
  await pressTool(widget, 'Reset');
  await expect(headline).toHaveText('All nodes are online and connected');

  await page.evaluate(() => (location.hash = 'quorum-simulator=etcd;nodes=first'));
  await expect(widget.getByRole('alert')).toContainText('incomplete or invalid');
});

test('A reader steps through, shares and resets a split-brain run @desktop @deep', async ({
  page,
}) => {
  const widget = await openCase(page, 'patroni');
  await expectControls(widget, ['Play', 'Break something', 'More']);
  await button(widget, 'Play').press('Enter');
  await expectControls(widget, [...PLAYBACK, 'Break something', 'Reset', 'More']);
  await expect(widget).toContainText('A network failure isolates NODE1 from etcd and NODE2');
  await button(widget, 'Next step').press('Enter');
  await shareAndReload(page, widget, /#patroni=cut;settings=0;at=20$/);
  await expect(widget.locator('.status b').first()).toHaveText('No node is serving clients');
  await button(widget, 'Next step').press('Enter');
  await pressTool(widget, 'Events (3)');
  await expect(widget.getByRole('dialog', { name: 'Events' }).getByRole('listitem')).toHaveCount(3);
  await pressTool(widget, 'Reset');
  await expect(widget.locator('.status b').first()).toHaveText('NODE1 is serving clients');
});

test('A reader shares and resets the calculator and the yearly downtime plot @deep', async ({
  page,
}) => {
  const calculator = await openCase(page, 'calculator');
  const availability = calculator.getByRole('status');
  await calculator.getByRole('button', { name: 'Add a spare for Switch' }).click();
  await shareAndReload(
    page,
    calculator,
    /#calculator=series;999:1x2:Switch,999:1x2:Node,999:1:Disk_array$/,
  );
  await expect(availability).toContainText('99.8998%');
  await pressTool(calculator, 'Reset');
  await expect(availability).toContainText('99.8%');

  const years = await openCase(page, 'years');
  const crashes = years.getByRole('slider', { name: 'Each server crashes' });
  await pressTool(years, 'Share');
  await expect(page).toHaveURL(/#years=crashes=2;repair=240m;seed=1;from=0$/);
  await page.keyboard.press('Escape');
  await page.goto(page.url().replace('crashes=2', 'crashes=0.5'));
  await button(years, 'More').press('Enter');
  await expect(crashes).toHaveAttribute('aria-valuetext', 'every 2 years');
  await pressTool(years, 'Reset');
  await button(years, 'More').press('Enter');
  await expect(crashes).toHaveAttribute('aria-valuetext', 'twice a year');
});

test('Reset returns the installation wizard to its first step', async ({ page }) => {
  const wizard = await openCase(page, 'set-up');
  await expectControls(wizard, ['Complete the remaining steps', 'Reset']);
  await button(wizard, 'Complete the remaining steps').press('Enter');
  await expect(wizard).toContainText('Setup is complete');
  await pressTool(wizard, 'Reset');
  await expect(wizard.locator('.status')).toContainText('Step 1 of 5');
});
