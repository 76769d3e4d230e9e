import { expectAccessible } from '../../support/accessibility.ts';
import { tabTo } from '../../support/keyboard.ts';
import {
  chooseDesign,
  finishedResults,
  openPlayground,
  resultOf,
  selectedResultOf,
} from '../../support/playground.ts';
import { HEARTBEAT_SECONDS, secondsIn } from '../../support/durations.ts';
import { expect, test } from '../../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

test('Every design has a failure analysis, whose results play with the reader’s settings @desktop', async ({
  page,
}) => {
  const player = await openPlayground(page);
  await expect(player.root).toHaveAttribute('data-scenario', 'scc-two-nodes');
  const hang = resultOf(page, 'server-hangs');
  const downtime = async (): Promise<number> => secondsIn(await hang.textContent());
  const expectedDowntime = (await downtime()) + 10 * HEARTBEAT_SECONDS;
  await page.getByLabel('Heartbeat threshold').fill('16');
  await page.keyboard.press('Enter');
  await expect(hang).toHaveAttribute('data-change', 'worse');
  expect(Math.abs((await downtime()) - expectedDowntime)).toBeLessThan(1);
  await hang.getByRole('link').click();
  await player.explainEachStep();
  await player.expectState({ service: 'down' });
  await player.slider.press('End');
  await expect(player.root.locator('.outage')).toContainText(`${await downtime()} s`);

  await test.step('a documented result shows its sources and does not play', async () => {
    await resultOf(page, 'site-lost').getByRole('link').press('Enter');
    await expect(selectedResultOf(page).getByRole('link', { name: /^Microsoft/ })).toHaveCount(3);
    await player.expectState({ service: 'online', owner: 'NODE1' });
    await page.goBack();
    await expect(hang.getByRole('link')).toHaveAttribute('aria-current', 'true');
  });

  for (const design of ['Standalone', 'LCR', 'CCR', 'SCR', 'DAG', 'Availability group']) {
    await chooseDesign(page, design);
    await finishedResults(page);
    await player.expectState({ service: 'online' });
    await page.locator('[data-fault^="server"] a').first().press('Enter');
    await player.explainEachStep();
    await expect(player.root, design).not.toHaveAttribute('data-service', 'online');
  }
});

test('The answer for a three-node cluster is on the first screen, and a change marks its effects @desktop', async ({
  page,
}) => {
  const player = await openPlayground(page, 'playground/#cluster=ag-2-1-third');
  const tryChange = page.getByRole('link', { name: 'Try this change' });
  await expect(tryChange).toBeVisible();
  for (const part of [
    '.diagram-area',
    '.witness-box',
    '#failure-analysis',
    '.recommendations',
    '.single-failures',
  ])
    await expect(page.locator(part), part).toBeInViewport({ ratio: 1 });

  await expect(page.locator('.mapped-site')).toContainText(['First site', 'Second site']);

  const pair = resultOf(page, 'two', 'SQL1 SQL3');
  await expect(pair).toBeHidden();
  await expect(pair).toHaveAttribute('data-outcome', 'stays-down');
  await page.getByRole('button', { name: 'At the same time' }).click();
  await pair.getByRole('link').click();
  await player.expectState({ service: 'down' });
  await expect(selectedResultOf(page)).toBeInViewport({ ratio: 1 });
  await page.reload();
  await expect(pair.getByRole('link'), 'the link selects its result').toHaveAttribute(
    'aria-current',
    'true',
  );

  await tryChange.press('Enter');
  await expect(pair).toHaveAttribute('data-change', 'better');
  await expect(page.getByRole('button', { name: /At the same time.*better/ })).toBeVisible();
  await finishedResults(page);
  // A link that is half under the sticky header would count as too small.
  await page.evaluate(() => scrollTo(0, 0));
  await expectAccessible(page);
});

test('The failure buttons are on the first screen of a small laptop @desktop', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 680 });
  await openPlayground(page);
  for (const design of ['CCR', 'Availability group']) {
    await chooseDesign(page, design);
    await finishedResults(page);
    await expect(page.locator('.start-choices'), design).toBeInViewport({ ratio: 1 });
  }
});

test('In a short window, the panel does not cover the disks @desktop', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  const player = await openPlayground(page);
  await player.root.locator('[data-start]').first().click();
  await player.expectEnding('restored');
  const edgeOf = (selector: string, edge: 'top' | 'bottom') =>
    player.root
      .locator(selector)
      .evaluate((element, name) => element.getBoundingClientRect()[name], edge);
  expect(await edgeOf('[data-elastic]', 'bottom')).toBeLessThanOrEqual(
    await edgeOf('.player-panel', 'top'),
  );
});

test('A keyboard user reaches any double failure of eight nodes with the arrow keys @desktop', async ({
  page,
}) => {
  const player = await openPlayground(page, 'playground/#cluster=files-4-4-first');
  await player.expectState({ owner: 'NODE1' });
  await page.getByRole('button', { name: 'At the same time' }).focus();
  await finishedResults(page);
  await tabTo(page, resultOf(page, 'patch-server', 'NODE1 NODE2').getByRole('link'));
  for (const key of ['ArrowDown', 'ArrowDown', 'ArrowLeft', 'Enter'])
    await page.keyboard.press(key);
  const result = resultOf(page, 'patch-server', 'NODE4 NODE1').getByRole('link');
  await player.expectEnding('restored');
  await expect(result).toHaveAttribute('aria-current', 'true');
  await expect(result).toBeFocused();
  await tabTo(page, selectedResultOf(page).getByRole('button', { name: 'Close' }));
  await page.keyboard.press('Enter');
  await expect(result).toBeFocused();
});

test('On a phone, the reader chooses the first of two failures and watches the second @phone', async ({
  page,
}) => {
  const player = await openPlayground(page, 'playground/#cluster=dag-4-4-first');
  await page.getByLabel('Already down').selectOption('MBX6');
  await finishedResults(page);
  await expect(page.locator('.failure-matrix [data-fault]:visible')).toHaveCount(8);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  const result = resultOf(page, 'patch-server', 'MBX6 MBX2').getByRole('link');
  await result.tap();
  await player.expectEnding('restored');
  // Eight nodes are taller than the screen, so the diagram scrolls to the failed node.
  await expect(player.root.locator('.status')).toBeInViewport({ ratio: 1 });
  await expect(player.nodeBox('MBX2')).toBeInViewport({ ratio: 1 });
  await page.getByRole('button', { name: 'Back to the results' }).press('Enter');
  await expect(result).toBeInViewport();
});

test('On a phone, the failed node, the explanation and Pause are in view together @phone', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.setViewportSize({ width: 390, height: 664 });
  const player = await openPlayground(page, 'playground/#cluster=ag-4-4-third');
  const result = resultOf(page, 'server', 'SQL8').getByRole('link');
  await result.press('Enter');
  await expect(player.root).toBeFocused();
  await player.button('Pause').press('Enter');
  for (const part of [player.button('Play'), player.narration, player.nodeBox('SQL8')])
    await expect(part).toBeInViewport({ ratio: 0.99 });
  await expect(player.root.locator('.hidden-parts')).toContainText('SQL1');
  await page.goBack();
  await expect(selectedResultOf(page).locator('p').first()).toBeInViewport({ ratio: 1 });
  await expect(result).toBeFocused();
  await expect(result).toBeInViewport();
});

test('A change badge stays in the column of its result @desktop', async ({ page }) => {
  await openPlayground(page, 'playground/#cluster=ag-2-2.async-third');
  await expect(resultOf(page, 'link')).toBeVisible();
  await finishedResults(page);
  await page.goto('playground/#cluster=ag-2-third');
  await expect(page.locator('.result-link > .change-badge').first()).toBeVisible();
  const overhangs = await page
    .locator('td[data-change]:visible')
    .evaluateAll((cells) =>
      cells.map(
        (cell) =>
          cell.getBoundingClientRect().top -
          (cell.querySelector('.change-badge')?.getBoundingClientRect().top ?? 0),
      ),
    );
  expect(Math.max(...overhangs)).toBeLessThanOrEqual(0);
});

test('An older link to an odd-sized DAG says that its witness actions are left out @desktop', async ({
  page,
}) => {
  await openPlayground(
    page,
    'playground/#cluster=dag-3-first;run=cluster@1;at=70000;do=61000:fail+witness,70000:power-off+MBX1',
  );
  const notice = page.getByRole('alert').filter({ hasText: 'witness' });
  await expect(notice).toBeInViewport();
  await page.getByLabel('Witness', { exact: true }).selectOption('none');
  await expect(notice).toBeHidden();
});

test('Results are not compared across tabs @desktop', async ({ page }) => {
  await openPlayground(page);
  await chooseDesign(page, 'Availability group');
  const example = await finishedResults(page);
  await chooseDesign(page, 'Your own cluster');
  await finishedResults(page);
  await expect(page.locator('.change-badge')).toHaveCount(0);
  await page.goBack();
  await expect.poll(() => finishedResults(page)).toEqual(example);
  await expect(page.locator('.change-badge')).toHaveCount(0);
});

test('If no change helps, the analysis says that the weakness remains @desktop', async ({
  page,
}) => {
  await openPlayground(page, 'playground/#cluster=fci-8-first');
  await finishedResults(page);
  await expect(resultOf(page, 'array')).toHaveAttribute('data-outcome', 'stays-down');
  await expect(page.locator('.recommendations')).toContainText('can still stop the service');
});

test('A result does not move once it is on the page @phone', async ({ page }) => {
  await openPlayground(page);
  const places = await page.evaluateHandle(() => {
    const seen = new Set<number>();
    new MutationObserver(() => {
      const result = document.querySelector('[data-fault="server"][data-parts="SQL1"]');
      if (result) seen.add(Math.round(result.getBoundingClientRect().top + scrollY));
    }).observe(document.body, { childList: true, subtree: true });
    return seen;
  });
  await page.goto('playground/#cluster=ag-4-4-first');
  await expect(resultOf(page, 'server', 'SQL1')).toBeVisible();
  await finishedResults(page);
  expect(await places.evaluate(({ size }) => size)).toBe(1);
});
