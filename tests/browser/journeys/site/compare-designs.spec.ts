import { expectAccessible } from '../../support/accessibility.ts';
import { expectNothingClipped, expectReadable } from '../../support/layout.ts';
import { PlayerDriver } from '../../support/player.ts';
import { expect, test } from '../../support/test.ts';

const PAGE = 'which-one/';
const PANEL = '.failure-panel:visible';
const HELP = '[aria-controls="requirements"]';

test('The arrow keys select each failure, whose pictures stay in view above its row @desktop', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto(PAGE);
  const panel = page.locator(PANEL);
  // The page measures the pictures in its first frame, and a test can press a key before that.
  await expect(page.locator('.failure-explorer')).toHaveAttribute('style', /--pictures-height/);
  await page.getByRole('radio').first().focus();
  for (const radio of (await page.getByRole('radio').all()).toReversed()) {
    await page.keyboard.press('ArrowUp');
    await expect(panel).toHaveAttribute('data-failure', (await radio.getAttribute('value')) ?? '');
    await expect(panel).toBeInViewport({ ratio: 0.99 });
    await expect(radio).toBeInViewport();
    const bottom = await panel.evaluate((box) => box.getBoundingClientRect().bottom);
    expect((await radio.boundingBox())?.y).toBeGreaterThan(bottom);
  }
  await expect(page.getByRole('main').getByRole('img')).toHaveCount(5);
  await page.emulateMedia({ media: 'print' });
  await expect(panel).toHaveCount(11);
});

test('Choosing requirements filters the cluster designs and updates the URL, and a rejected design links to the simulation that shows why @desktop', async ({
  page,
}) => {
  await page.goto(`${PAGE}#needs=alone:server`);
  const answer = page.getByRole('status').filter({ hasText: 'SCC or CCR' });
  await expect(answer).toBeVisible();
  await page.getByLabel('Only the most recent changes').check();
  await expect(page.getByText('This is the simplest design').first()).toBeVisible();
  await expect(page).toHaveURL(/#needs=alone:server,lost:newest$/);
  await expect(page.locator('#scc')).toContainText(
    'If both the database disk and the log disk fail, everything since the last surviving backup may be lost. To meet your requirements, combine this design with another one.',
  );
  await test.step('the answers and the linked design survive a reload', async () => {
    await page.locator(`${PANEL} [href="#scc"]`).click();
    await expect(page).toHaveURL(/#needs=alone:server,lost:newest&section=scc$/);
    await page.reload();
    await expect(page.getByLabel('Only the most recent changes')).toBeChecked();
    await expect(page.locator('#scc h3')).toBeInViewport();
  });
  await page.locator('td[data-design="scc"][data-decides]').click();
  await page.getByRole('link', { name: 'Watch SCC' }).click();
  await expect(page).toHaveURL(/\/playground\/#design=all-faults-scc;run=all-faults-scc@/);
  const player = new PlayerDriver(page, 'playground');
  // The linked run replaces the default player, and with it any open log.
  await player.expectState({ service: 'down' });
  await player.openEvents();
  await expect(player.logEntry('You simulate a failure of disk E')).toBeVisible();
  await page.goBack();
  await expect(page.locator(PANEL)).toHaveAttribute('data-failure', 'both-disks');
});

test('The recommended design links to its article, and the page suggests which requirement to relax', async ({
  page,
}) => {
  await page.goto(`${PAGE}#needs=alone:server,lost:newest`);
  const answer = page.locator('.answer');
  await expect(answer).toContainText('Recommended: CCR');
  await expect(answer.getByRole('link', { name: /^Read about/ })).toHaveAttribute(
    'href',
    /articles\/cluster-continuous-replication\/$/,
  );
  await expect(
    page.locator('.design dt:visible', { hasText: /^(Choose|Avoid) it when$/ }),
  ).toHaveCount(10);

  await expectAccessible(page);

  await page.getByLabel('An IT generalist').check();
  await expect(answer).toContainText(
    'If you bring in a Windows cluster administrator, you can use CCR.',
  );
  await expect(answer.getByRole('link', { name: /^Read about/ })).toHaveCount(0);
});

test('A phone shows the results first, and the recommendation sticks only after an answer @phone', async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await page.goto(PAGE);
  await page.getByRole('combobox', { name: 'Failure' }).selectOption('site-lost');
  await expect(page.locator(PANEL).getByRole('img').first()).toBeInViewport();
  // Only the loss of SCR's site is simulated.
  await expect(page.locator(`${PANEL} [href*="playground"]`)).toHaveCount(1);
  await page.locator(HELP).tap();
  const option = page.getByRole('radio').first();
  await option.scrollIntoViewIfNeeded();
  await expect(page.locator('.answer')).not.toBeInViewport();
  await option.check();
  await expect(page.locator('.answer')).toBeInViewport({ ratio: 0.99 });
});

test('An invalid URL fragment shows an error, and the questions still work @deep', async ({
  page,
}) => {
  await page.goto(`${PAGE}#needs=alone:ghosts%`);
  await expect(page.getByRole('alert')).toContainText(
    'The saved requirements could not be loaded from this link',
  );
  await page.getByLabel('Server and disk failures').check();
  await expect(page.getByRole('alert')).toBeHidden();
  await expect(
    page.getByText('No Exchange 2007 design meets all your requirements').first(),
  ).toBeVisible();
  await page.getByRole('button', { name: 'Clear answers' }).click();
  await expect(page.getByText('No requirements selected')).toBeVisible();
  await expect(page).toHaveURL(/which-one\/$/);
});

test('The comparison table is readable at widths from 320 to 1440 px @deep', async ({ page }) => {
  await page.goto(PAGE);
  for (const width of [320, 390, 700, 1024, 1440]) {
    await page.setViewportSize({ width, height: 900 });
    await expectReadable(page);
    await expectNothingClipped(page);
  }
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false, expectedErrors: [/^failed: \S+\.js csp$/] });

  test('The page shows the table and explanations but no questions @deep', async ({ page }) => {
    await page.goto(PAGE);
    await expect(page.getByRole('table')).toBeVisible();
    await expect(page.getByRole('radio').filter({ visible: true })).toHaveCount(0);
    await expect(page.locator(PANEL)).toHaveCount(11);
  });
});

test('If no design meets the requirements, the closest is emphasised instead of struck out', async ({
  page,
}) => {
  await page.goto(PAGE);
  await page.locator(HELP).press('Enter');
  await page.getByLabel('Server and disk failures').check();
  const closest = page.locator(`${PANEL} [data-closest]`);
  await expect(closest).toHaveAttribute('data-design', 'ccr');
  await expect(closest.locator('h3 a')).toHaveCSS('text-decoration-line', 'none');
  await expect(page.locator(`${PANEL} [data-excluded]`)).toHaveCount(4);
  await expect(page.locator('td[data-design="ccr"][data-decides]')).toHaveCount(1);
  await expect(page.locator('.alternatives a')).toHaveText('database availability group (DAG)');
  await page.locator('[name="alone"][value="server"]').check();
  await expect(closest).toHaveCount(0);
  await page.locator('[name="lost"][value="nothing"]').check();
  await expect(closest.first()).toHaveAttribute('data-design', 'scc');
});

test('Pictures without labels mark a cut cable and a deleted mailbox @phone', async ({ page }) => {
  await page.goto(PAGE);
  const failure = page.getByRole('combobox', { name: 'Failure' });
  await failure.selectOption('storage-cable');
  await expect(page.locator('.fault-mark:visible')).toHaveCount(5);
  await failure.selectOption('mailbox-purged');
  // Five databases, and the copies of LCR and CCR.
  await expect(page.locator('.fault-mark:visible')).toHaveCount(7);
});

test('A watched run has its controls in view on a small laptop @desktop', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.goto(PAGE);
  await page.locator('input[value="store-crashes"]').check();
  await page.getByRole('link', { name: 'Watch CCR' }).click();
  await expect(page.locator('.player-panel:not([data-mode="idle"]) .playback')).toBeInViewport({
    ratio: 0.9,
  });
});

test('An answer selects the failure that decides the recommendation', async ({ page }) => {
  await page.goto(`${PAGE}#needs=alone:server,lost:newest`);
  await expect(page.locator(PANEL)).toHaveAttribute('data-failure', 'both-disks');
  await page.locator('[name="site"][value="yes"]').check();
  await expect(page.locator(PANEL)).toHaveAttribute('data-failure', 'site-lost');
  await expect(page.locator(`${PANEL} [data-design="scr"]`)).not.toHaveAttribute('data-excluded');
  await expect(page.locator('.support-note')).toBeVisible();
});
