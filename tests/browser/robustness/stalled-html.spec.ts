// The first simulation hydrates while the rest of the article is still downloading.
import { PlayerDriver, SEVERAL_PLAYERS_PATH } from '../support/player.ts';
import { stallPage, type StalledPage } from '../support/stalled-page.ts';
import { expect, test as base } from '../support/test.ts';

const test = base.extend<{ stalledPath: string; stalled: StalledPage }>({
  stalledPath: [SEVERAL_PLAYERS_PATH, { option: true }],
  async stalled({ stalledPath }, use) {
    using stalled = await stallPage(stalledPath);
    await use(stalled);
  },
  baseURL: ({ stalled }, use) => use(stalled.origin),
});

test.use({ contextOptions: { reducedMotion: 'reduce' } });

test('Action links and parameters that arrive after their simulation has hydrated work @desktop', async ({
  page,
  stalled,
}) => {
  const player = new PlayerDriver(page, 'steps');
  stalled.sendThrough(`data-simulation="${player.id}"`);
  stalled.sendThrough('</figcaption>');
  await page.goto(SEVERAL_PLAYERS_PATH, { waitUntil: 'commit' });
  await player.inlineAction('power-off NODE1').press('Enter');
  await player.expectState({ ready: true });

  stalled.sendThrough('data-simulation="scc-storage"');
  const handoff = player.actionLink('move EXMBX NODE2');
  await handoff.click();
  await player.expectState({ owner: 'NODE2' });
  await expect(handoff).toHaveClass(/restart/);

  stalled.sendThrough('</html>');
  await expect(
    page.locator(`a:is([data-do], [data-editable-parameter])[data-figure-id="${player.id}"]`),
  ).toHaveCount(0);
  await expect(page.locator('select.parameter').first()).toBeVisible();
});

test('The stage and its text do not move while the HTML arrives', async ({ page, stalled }) => {
  stalled.sendThrough('class="predict"');
  await page.goto(SEVERAL_PLAYERS_PATH, { waitUntil: 'commit' });
  await expect(page.locator('h1')).toBeVisible();
  await page.evaluate(() =>
    Promise.allSettled([...document.fonts].map((font) => font.load())).then(() => 0),
  );
  const paint = (): Promise<unknown> =>
    page.evaluate(
      () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))),
    );
  await paint();
  const shifts = await page.evaluateHandle(() => {
    const values: number[] = [];
    new PerformanceObserver((list) => {
      for (const entry of list.getEntries())
        values.push((entry.toJSON() as { value: number }).value);
    }).observe({ type: 'layout-shift' });
    return values;
  });
  for (const tag of ['details', 'figcaption', 'h2', 'html']) {
    stalled.sendThrough(`</${tag}>`);
    await expect(
      page.locator(tag === 'html' ? '.article-foot' : `.scene ${tag}`).first(),
    ).toBeAttached();
    await paint();
  }
  await new PlayerDriver(page, 'scc-two-nodes').expectState({ ready: true });
  expect((await shifts.jsonValue()).reduce((sum, shift) => sum + shift, 0)).toBeLessThan(0.002);
});

test.describe('the playground', () => {
  test.use({ stalledPath: 'playground/' });

  test('The player stays in place when the verdict arrives @phone', async ({ page, stalled }) => {
    const player = page.locator('.workbench > figure');
    stalled.sendThrough('</figure>');
    await page.goto('playground/', { waitUntil: 'commit' });
    await expect(player).toBeVisible();
    const before = await player.boundingBox();
    stalled.sendThrough('</html>');
    await expect(page.locator('.analysis-summary')).toBeVisible();
    expect((await player.boundingBox())?.y).toBe(before?.y);
  });
});
