import { PLAYER_PATH } from '../support/player.ts';
import { expect, test } from '../support/test.ts';

test('a late font replaces the fallback in regular and bold text', async ({ page }) => {
  const late = Promise.withResolvers<void>();
  await page.route('**/*.woff2', (route) => late.promise.then(() => route.continue()), {
    times: 1,
  });
  await page.goto(PLAYER_PATH, { waitUntil: 'domcontentloaded' });
  await expect(page.locator('[data-ready="true"]').first()).toBeAttached();
  late.resolve();
  await page.evaluate(async () => {
    await document.fonts.ready;
  });

  // With several files, the text would move once for each.
  await expect(page.locator('link[as="font"]')).toHaveCount(1);
  const requests = await page.evaluate(() =>
    performance.getEntriesByType('resource').map(({ name }) => name),
  );
  expect(requests.filter((url) => url.endsWith('.woff2'))).toHaveLength(1);

  const session = await page.context().newCDPSession(page);
  const { root } = await session.send('DOM.getDocument');
  await session.send('CSS.enable');
  const usesWebFont = async (selector: string): Promise<boolean> => {
    const node = await session.send('DOM.querySelector', { nodeId: root.nodeId, selector });
    const { fonts } = await session.send('CSS.getPlatformFontsForNode', node);
    expect(fonts).not.toEqual([]);
    return fonts.some(({ familyName }) => familyName.startsWith('Reader Serif'));
  };
  expect(await usesWebFont('.predict > p')).toBe(true);
  expect(await usesWebFont('.scene-text > p')).toBe(true);
});
