// Passes articles to Readability, the library behind Firefox's Reader View.
import { readFileSync } from 'node:fs';
import type { Readability } from '@mozilla/readability';
import type { Page } from '@playwright/test';
import { fixture } from '../support/fixtures.ts';
import { loadPlayer } from '../support/player.ts';
import { expect, test } from '../support/test.ts';

declare const window: Window & { Readability: typeof Readability };

const LIBRARY = readFileSync(
  new URL(import.meta.resolve('@mozilla/readability/Readability.js')),
  'utf8',
);
const TEXT_BLOCK =
  '.prose :is(h2, h3, h4, p, li, pre, td):not(figure *, .scene-caption, [aria-hidden] *, :has(p, div))';

// Cloning the document creates each `<style>` empty, which matches no hash in the page's policy.
test.use({ expectedErrors: [/^console: Applying inline style violates/] });

const withoutSpaces = (text: string): string => text.replaceAll(/\s/g, '');

async function missingFromReaderView(page: Page, blocks: readonly string[]): Promise<string[]> {
  const text = await page.evaluate(
    () => new window.Readability(document.cloneNode(true) as Document).parse()?.textContent ?? '',
  );
  const kept = withoutSpaces(text);
  return blocks.filter((block) => !kept.includes(withoutSpaces(block)));
}

for (const slug of ['several-players', 'standby-server']) {
  test(`reader view has every word of ${slug}, before and after hydration @desktop`, async ({
    page,
  }) => {
    const scripts = Promise.withResolvers<void>();
    await page.route('**/*.js', (route) => scripts.promise.then(() => route.continue()));
    await page.addInitScript(`${LIBRARY};window.Readability = Readability;`);
    await page.goto(fixture(slug), { waitUntil: 'commit' });
    await page.waitForFunction(() => document.readyState !== 'loading');
    const blocks = await page.evaluate(
      (selector) => [...document.querySelectorAll(selector)].map((block) => block.textContent),
      TEXT_BLOCK,
    );
    expect(blocks).not.toEqual([]);
    expect(await missingFromReaderView(page, blocks)).toEqual([]);

    scripts.resolve();
    await page.waitForLoadState();
    await page.evaluate(() => {
      for (const load of window.clickQueue?.loaders.values() ?? []) load();
    });
    await expect(page.locator('main a[data-do]')).toHaveCount(0);
    expect(await missingFromReaderView(page, blocks)).toEqual([]);
  });
}

for (const key of ['Enter', 'Space'])
  test(`an action in a sentence is a button that responds to ${key} @desktop`, async ({ page }) => {
    const action = (await loadPlayer(page)).inlineAction('power-off NODE1');
    await expect(action).toHaveRole('button');
    await action.press(key);
    await expect(action).toContainClass('done');
    await expect(action).toBeFocused();
    await expect(action).toBeInViewport();
  });
