import { findLabelProblems, useWideFont } from '../support/diagram-labels.ts';
import { PlayerDriver } from '../support/player.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** At 600 px, a diagram only just has room for its wide form. */
const WIDTHS = [320, 390, 600, 820, 1440];

test('With a witness, an array and a tally, a node’s rows fit its box @desktop', async ({
  page,
}) => {
  await page.goto('embed/share-back-unnoticed/');
  const player = new PlayerDriver(page, 'share-back-unnoticed');
  await player.ready();
  await player.root.locator('.diagram-area').evaluate((area) => {
    area.style.cssText = 'position: fixed; container: diagram / size; width: 760px; height: 480px';
  });
  expect(await player.diagram.evaluate(({ clientHeight }) => clientHeight)).toBeLessThan(481);
  expect(await findLabelProblems(player.diagram)).toEqual([]);
});

/** Four 15-character names, the longest that Windows allows. In a link, `+` stands for a hyphen. */
const namesIn = (site: string): string =>
  [1, 2, 3, 4].map((number) => `${site}+PRD+SQLND0${number}`).join();
const EIGHT_NODES = `${namesIn('LON')}-${namesIn('MAN')}`;

for (const [cluster, tags] of [
  [`cluster=ag-${EIGHT_NODES}-second`, ''],
  [`cluster=dag-${EIGHT_NODES}-third`, '@deep'],
  ['cluster=fci-8-disk', ''],
  ['cluster=ag-3-1-second', '@deep'],
  ['design=scc-two-nodes;nodes=4', '@deep'],
])
  test(`The labels of ${cluster} fit before and after a failure @desktop ${tags}`, async ({
    page,
  }) => {
    await page.goto(`playground/#${cluster}`);
    const player = new PlayerDriver(page, 'playground');
    await expect(player.diagram.locator('.server-box').nth(3)).toBeVisible();
    await player.ready();
    await useWideFont(player.diagram);
    const problems: string[] = [];
    const measureHeights = async (): Promise<readonly number[]> => {
      const heights = [];
      for (const width of WIDTHS) {
        await page.setViewportSize({ width, height: 900 });
        for (const problem of await findLabelProblems(player.diagram))
          problems.push(`${width} px: ${problem}`);
        heights.push(await player.diagram.evaluate(({ clientHeight }) => clientHeight));
      }
      return heights;
    };
    const heightsAtRest = await measureHeights();
    await player.root.locator('[data-start]').first().press('Enter');
    await player.slider.press('End');
    expect(await measureHeights()).toEqual(heightsAtRest);
    expect([...new Set(problems)]).toEqual([]);
  });

test('Three nodes with long names show their resources, unless their area is low @desktop', async ({
  page,
}) => {
  await page.goto('playground/#cluster=fci-LON+PRD+SQLND01,LON+PRD+SQLND02,LON+PRD+SQLND03-disk');
  const player = new PlayerDriver(page, 'playground');
  const owner = player.diagram.locator('[data-server="LON-PRD-SQLND01"]');
  await expect(owner.locator('.node-contents .resource-bar').first()).toBeVisible();
  await expect(owner.locator('.group-summary')).toBeHidden();
  await player.root.locator('.diagram-area').evaluate((area) => {
    area.style.cssText = 'position: fixed; container: diagram / size; width: 424px; height: 300px';
  });
  await expect(owner.locator('.group-summary')).toBeVisible();
  await expect(owner.locator('.node-contents')).toBeHidden();
});
