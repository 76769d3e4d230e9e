import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { expectAccessible } from '../../support/accessibility.ts';
import { tabTo } from '../../support/keyboard.ts';
import { expectUsable } from '../../support/layout.ts';
import { loadPlayer, PlayerDriver } from '../../support/player.ts';
import {
  chooseDesign,
  finishedResults,
  openPlayground,
  resultOf,
  selectedResultOf,
} from '../../support/playground.ts';
import { downtimeShownIn, HEARTBEAT_SECONDS, secondsIn } from '../../support/durations.ts';
import { expect, test } from '../../support/test.ts';
import { pressTool } from '../../support/tools.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const TWO_NODES_AND_DR = readFileSync(
  new URL('../../../extras/playground/cluster-output/2-dr-node-without-vote.txt', import.meta.url),
  'utf8',
);

async function paste(page: Page, text: string): Promise<void> {
  // A click here could fall on the same spot as the next one, and the two would be a double click.
  await page.getByText('Paste PowerShell output').press('Enter');
  await page.getByLabel('PowerShell output').fill(text);
}

async function pasteTwoNodesAndDr(page: Page, tab = 'Your own cluster'): Promise<void> {
  await chooseDesign(page, tab);
  await paste(page, TWO_NODES_AND_DR);
  await page.getByLabel('Which workload does the cluster run?').selectOption('ag');
  await page.getByLabel('Which version of Windows Server').selectOption('2019');
  await page.getByLabel('Which node normally runs').selectOption('SRV-01');
  await page.getByLabel('Where are the nodes?').selectOption('suggested');
  await page.getByLabel('Where is the file share witness?').selectOption('first');
  await page.getByLabel('Which commit and failover modes').selectOption('remote');
  await page.getByRole('button', { name: 'Analyse this cluster' }).click();
}

test('A pasted cluster gets a failure analysis, and its link reproduces it @desktop', async ({
  page,
  browser,
}) => {
  const player = await openPlayground(page);
  await pasteTwoNodesAndDr(page);
  await expect(page).toHaveURL(/#cluster=ag-SRV\+01,SRV\+02-SRV\+DR\.async\.novote-first$/);
  await player.expectState({ owner: 'SRV-01' });
  const outcomes = await finishedResults(page);
  const worst = page.locator('[data-fault]').first();
  await expect(worst).toHaveAttribute('data-parts', 'site-1');
  await expect(worst).toHaveAttribute('data-outcome', 'stays-down');
  await expect(resultOf(page, 'server', 'SRV-01')).toHaveAttribute('data-outcome', 'recovers');

  await worst.getByRole('link', { name: 'The first site fails' }).click();
  await expect(selectedResultOf(page)).toContainText(/failover to SRV-DR\..*\d+ commits lost/);
  await player.expectState({ service: 'down' });
  await player.slider.press('End');
  await expect(player.mainButton).toBeVisible();
  const end = Number(await player.root.getAttribute('data-instant'));

  await pressTool(player.root, 'Share');
  await expect(page).toHaveURL(new RegExp(`novote-first;run=cluster@1;at=${end};`));

  const context = await browser.newContext({ reducedMotion: 'reduce', serviceWorkers: 'block' });
  const sharedPlayer = await openPlayground(await context.newPage(), page.url());
  await sharedPlayer.expectState({ service: 'down', instant: end });
  expect(await finishedResults(sharedPlayer.page)).toEqual(outcomes);
  await context.close();

  await page.getByRole('link', { name: 'Simulate the forced recovery' }).press('Enter');
  await expect(player.root, 'the new run has loaded').not.toHaveAttribute('data-instant', `${end}`);
  await player.slider.press('End');
  await player.expectState({ service: 'online', owner: 'SRV-DR' });
  await expect(player.ending).toContainText(/\d+\scommits/);
  await expect(page.locator('[data-server="SRV-DR"] [data-term="forced"]')).toBeVisible();
});

test('On a phone, selecting a failure brings its run into view @phone', async ({ page }, {
  project,
}) => {
  const player = await openPlayground(page);
  await pasteTwoNodesAndDr(page);
  await finishedResults(page);
  await resultOf(page, 'server', 'SRV-01').getByRole('link', { name: 'SRV-01 fails' }).tap();
  await player.expectEnding('restored');
  await expect(player.root.locator('.diagram-area')).toBeInViewport();
  await expectUsable(page, project);
});

test('A keyboard user changes the cluster, plays a failure and copies the analysis @desktop @deep', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const player = await openPlayground(page, 'playground/#cluster=hyperv-2-first');
  await tabTo(page, page.getByLabel('Witness', { exact: true }));
  await page.keyboard.press('ArrowUp');
  const row = resultOf(page, 'server', 'NODE1');
  await expect(row).toHaveAttribute('data-outcome', 'may-stay-down');
  await finishedResults(page);
  await expectAccessible(page);
  await tabTo(page, page.getByRole('button', { name: 'Copy as Markdown' }));
  await page.keyboard.press('Enter');
  await expect(page.getByText('Copied', { exact: true })).toBeVisible();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toContain(
    '| NODE1 fails | May stay down |',
  );

  await tabTo(page, row.getByRole('link'), 'Shift+Tab');
  await page.keyboard.press('Enter');
  const bestCaseLink = page.getByRole('link', { name: 'Simulate the best case' });
  await tabTo(page, bestCaseLink);
  await page.keyboard.press('Enter');
  await player.expectEnding('restored');
  await expect(bestCaseLink).toBeFocused();
  await tabTo(page, player.slider, 'Shift+Tab');
  await page.keyboard.press('Home');
  await player.expectState({ service: 'down' });
  await page.keyboard.press('End');
  await player.expectState({ service: 'online', owner: 'NODE2' });

  await tabTo(page, page.getByRole('link', { name: 'Try this change' }).first());
  await page.keyboard.press('Enter');
  await expect(page.locator('#failure-analysis')).toBeFocused();
  await expect(row).toHaveAttribute('data-outcome', 'recovers');
});

test('A long paste is read, but stays out of the field @desktop', async ({ page }) => {
  await openPlayground(page, 'playground/#cluster=files-A,B-first');
  await page.getByText('Paste PowerShell output').click();
  const field = page.getByLabel('PowerShell output');
  await field.focus();
  await page.keyboard.insertText(TWO_NODES_AND_DR + '\n'.repeat(33_000));
  await expect(page.locator('.paste [role="status"]')).toContainText('SRV-DR');
  await expect(field).toHaveValue('');
  await page.getByRole('button', { name: 'Remove the long paste' }).click();
  await expect(page.locator('.paste [role="status"]')).toBeEmpty();

  await test.step('a paste over the limit is only refused', async () => {
    await page.keyboard.insertText('x'.repeat(1_100_000));
    await expect(page.locator('#paste-problem')).toContainText('1 MB');
    await expect(page.locator('.paste .field .hint')).toHaveCount(0);
  });
});

test('Bad input gets a plain-text error and changes nothing @desktop', async ({ page }) => {
  const player = await openPlayground(page, 'playground/#cluster=files-A,B-first');
  await player.expectState({ owner: 'A' });
  const rows = await finishedResults(page);
  await paste(page, 'Name State\n---- -----\n<i>X</i> Up\nY Up');
  await expect(page.locator('#paste-problem')).toContainText(
    '“<i>X</i>” cannot be used as a node name',
  );
  await page.evaluate(() => (location.hash = '#cluster=ag-5-4-third'));
  await expect(page.getByRole('alert').last()).toContainText(
    'The link could not be opened. The playground simulates clusters of 2 to 8 nodes, but this cluster has 9',
  );
  await player.expectState({ owner: 'A' });
  expect(await finishedResults(page)).toEqual(rows);

  await test.step('the node settings toggle stays in place when it opens', async () => {
    await page.getByText('Paste PowerShell output').click();
    const toggle = page.locator('summary', { hasText: 'Node settings' });
    await toggle.scrollIntoViewIfNeeded();
    const boxWhenClosed = await toggle.boundingBox();
    await toggle.click();
    expect(await toggle.boundingBox()).toEqual(boxWhenClosed);
  });
});

test('An article’s run opens in the playground, where its thresholds can change @desktop', async ({
  page,
}) => {
  const requestedUrls: string[] = [];
  page.on('request', (request) => requestedUrls.push(request.url()));
  const articlePlayer = await loadPlayer(page);
  await articlePlayer.actionLink('power-off NODE1').click();
  await articlePlayer.slider.press('End');
  await articlePlayer.expectState({ owner: 'NODE2' });
  const instant = Number(await articlePlayer.root.getAttribute('data-instant'));
  expect(requestedUrls.filter((url) => /playground|analysis/i.test(url))).toEqual([]);

  await pressTool(articlePlayer.root, 'Share');
  await articlePlayer.root.getByRole('link', { name: 'Open in playground' }).click();
  const player = new PlayerDriver(page, 'playground');
  await player.expectState({ owner: 'NODE2', instant });

  const downtime = async (): Promise<number> => secondsIn(await downtimeShownIn(player.root));
  const expectedDowntime = (await downtime()) + 10 * HEARTBEAT_SECONDS;
  await page.getByLabel('Heartbeat threshold').fill('16');
  await page.keyboard.press('Enter');
  await expect.poll(async () => Math.abs((await downtime()) - expectedDowntime)).toBeLessThan(1);
  await page.getByLabel('Nodes').selectOption('4');
  await expect(player.nodeBox('NODE4')).toBeVisible();

  await test.step('a design with too many synchronous replicas causes a warning', async () => {
    await page.evaluate(() => (location.hash = '#design=ag-two-replicas'));
    // The form shows the previous design until the new one has downloaded.
    await expect(page.getByLabel('Nodes', { exact: true })).toHaveValue('2');
    await expect(page.locator('[data-fault]')).toHaveCount(0);
    await page.getByLabel('Nodes').selectOption('4');
    await expect(page.getByText('has 4 synchronous-commit replicas')).toBeVisible();
  });

  await test.step('choosing a failure brings the controls and the ending into view', async () => {
    await page.setViewportSize({ width: 1366, height: 768 });
    await chooseDesign(page, 'CCR');
    await player.ready();
    await player.act('hang NODE1');
    await expect(player.ending).toBeInViewport({ ratio: 1 });
    await player.button('Previous step').click({ trial: true });
  });

  await test.step('the printed page has the design, its settings and the ending', async () => {
    await pressTool(player.root, /^Events/);
    await page.emulateMedia({ media: 'print' });
    await expect(page.locator('.cluster-summary')).toBeVisible();
    await expect(page.locator('.cluster-summary')).toContainText(/CCR.*Heartbeat threshold/);
    await expect(page.locator('.all-results > li:visible')).toHaveCount(11);
    await expect(player.ending).toBeVisible();
    const overflow = await player.narration.evaluate((box) => box.scrollHeight - box.clientHeight);
    expect(overflow).toBeLessThanOrEqual(1);
  });
});

test.describe('without JavaScript', () => {
  // A browser with JavaScript disabled refuses the page's script preloads.
  test.use({ javaScriptEnabled: false, expectedErrors: [/^failed: \S+\.js csp$/] });

  test('The playground shows the default cluster and its analysis @desktop', async ({ page }) => {
    await page.goto('playground/');
    await expect(page.locator('.cluster-summary')).toContainText('SCC', { useInnerText: true });
    await expect(resultOf(page, 'database-disk')).toHaveAttribute('data-outcome', 'stays-down');
    await expect(page.locator('.all-results > li:visible')).toHaveCount(11);
    await expect(page.getByRole('heading', { name: 'Assumptions' })).toBeVisible();
    await expect(page.getByLabel('Nodes')).toBeHidden();
  });
});

test('A tab that is clicked while the page loads opens its design', async ({ page }) => {
  const scripts = Promise.withResolvers<void>();
  await page.route('**/*.js', (route) => scripts.promise.then(() => route.continue()));
  await page.goto('playground/', { waitUntil: 'commit' });
  const tab = page.getByRole('navigation', { name: 'Design' }).getByRole('link', { name: 'CCR' });
  await tab.click();
  scripts.resolve();
  await expect(tab).toHaveAttribute('aria-current', 'true');
});

test('A failover of a few minutes is shown in seconds @desktop', async ({ page }) => {
  await openPlayground(page);
  await page.getByLabel('Heartbeat threshold').fill('42');
  await page.keyboard.press('Enter');
  await expect(resultOf(page, 'server-without-power')).toContainText(/1\smin\s\d+\ss/);
});

test('Editing an example keeps the reader’s own cluster, also after Back, a reload and leaving @desktop', async ({
  page,
}) => {
  await openPlayground(page, 'playground/#cluster=fci-A,B-first');
  const currentTab = page.locator('.design-chooser [aria-current="true"]');
  await chooseDesign(page, 'DAG');
  await page.getByLabel('Witness', { exact: true }).selectOption('third');
  await expect(page).toHaveURL(/dag-2-2-third$/);
  await expect(currentTab).toHaveText('DAG');
  await chooseDesign(page, 'Your own cluster');
  await expect(page).toHaveURL(/fci-A,B-first$/);
  await page.goBack();
  await expect(currentTab).toHaveText('DAG');
  await page.reload();
  await expect(currentTab).toHaveText('DAG');
  await chooseDesign(page, 'Your own cluster');
  await expect(page).toHaveURL(/fci-A,B-first$/);

  await pasteTwoNodesAndDr(page, 'DAG');
  await expect(currentTab).toHaveText('Your own cluster');

  await test.step('the cluster is still there after a visit to another page', async () => {
    const pasted = page.url();
    await page.goto('glossary/');
    await openPlayground(page);
    await chooseDesign(page, 'Your own cluster');
    await expect(page).toHaveURL(pasted);
    // The home page has this link, as does the tab until the script has started.
    await page.goto('glossary/');
    await openPlayground(page, 'playground/#cluster=own');
    await expect(page).toHaveURL(pasted);
  });
});

test('An empty number field is refused, even if 0 is a valid value @desktop', async ({ page }) => {
  await openPlayground(page);
  const field = page.getByLabel('Resource restart threshold');
  await field.clear();
  await field.press('Enter');
  await expect(page.getByRole('alert').last()).toContainText('must be a whole number from 0');
  await expect(page).not.toHaveURL(/restartThreshold/);
  await field.fill('0');
  await field.press('Enter');
  await expect(page).toHaveURL(/restartThreshold=0/);
});
