import { holdScripts } from '../support/delay-scripts.ts';
import { fixture } from '../support/fixtures.ts';
import { PLAYER_PATH, PlayerDriver } from '../support/player.ts';
import { expect, test } from '../support/test.ts';

for (const width of [320, 390, 1440]) {
  const deviceTag = width < 768 ? '@phone' : '@desktop';
  const deepTag = width === 390 ? '' : '@deep';
  test(`At ${width} px paragraphs keep their height when action links become buttons ${deviceTag} ${deepTag}`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height: 900 });
    const releaseScripts = await holdScripts(page);
    await page.goto(PLAYER_PATH);
    const player = new PlayerDriver(page);
    const { id } = player;
    const heights = (selector: string): Promise<readonly number[]> =>
      page
        .locator(`:is(p, .guesses):has(${selector}[data-do][data-figure-id="${id}"])`)
        .evaluateAll((all) => all.map((element) => element.getBoundingClientRect().height));
    const before = await heights('a');
    expect(before.length).toBeGreaterThan(1);
    releaseScripts();
    await player.ready();
    expect(await heights('[role="button"]')).toEqual(before);
  });
}

test('A later figure downloads at the first scroll, long before the reader arrives @desktop', async ({
  page,
}) => {
  const requested: string[] = [];
  page.on('request', (request) => requested.push(request.url()));
  const hasDownloaded = (): boolean => requested.some((url) => url.includes('TakeoverFigure'));
  await page.goto(fixture('several-figures'));
  await new PlayerDriver(page, 'steps').expectState({ ready: true });
  expect(hasDownloaded()).toBe(false);
  await page.mouse.wheel(0, 100);
  await expect.poll(hasDownloaded).toBe(true);
});

test('A parameter becomes a control even if its figure has never been in view @phone', async ({
  page,
}) => {
  await page.goto(fixture('tall-figures'));
  const parameter = page.locator('.parameter[data-figure-id="two-sites"][data-choices]');
  await parameter.evaluate((link) => link.scrollIntoView());
  await expect(page.getByRole('combobox', { name: /heartbeats/i })).toBeInViewport();
});
