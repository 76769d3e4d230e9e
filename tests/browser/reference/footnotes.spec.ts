import { expectAccessible } from '../support/accessibility.ts';
import { fixture } from '../support/fixtures.ts';
import { tabTo } from '../support/keyboard.ts';
import { expect, test } from '../support/test.ts';

const PATH = fixture('reference-sections');

for (const device of ['@phone', '@desktop']) {
  test(`selecting a footnote shows its source in place ${device}`, async ({ page, hasTouch }) => {
    await page.goto(PATH);
    const reference = page.locator('[data-footnote-ref]');
    const tip = page.locator('#tip');
    await (hasTouch ? reference.tap() : reference.click());
    await expect(tip).toBeInViewport({ ratio: 1 });
    await expect(reference).toBeInViewport();
    await expect(page).toHaveURL(PATH);
    await expect(tip.locator('a').first()).toHaveAttribute('href', 'https://example.org/first');
    await expectAccessible(page, '#tip');

    await test.step('the keyboard reaches its links and returns to the text', async () => {
      await page.keyboard.press('Escape');
      await expect(tip).toBeHidden();
      await expect(reference).toBeFocused();
      await page.keyboard.press('Enter');
      for (const link of await tip.locator('a').all()) {
        await page.keyboard.press('Tab');
        await expect(link).toBeFocused();
      }
      await page.keyboard.press('Tab');
      await page.keyboard.press('Shift+Tab');
      await expect(reference).toBeFocused();
    });
  });
}

test('The skip link reaches the sources, and a source links back to its footnote reference @desktop', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(PATH);
  await tabTo(page, page.getByRole('link', { name: 'Skip to sources' }));
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { name: 'Sources', exact: true })).toBeInViewport();
  // Focus goes first to the summary of the expanded list, then to the list's links.
  await page.keyboard.press('Tab');
  await expect(page.locator('.sources [open] > summary')).toBeFocused();
  await page.keyboard.press('Tab');
  await expect(page.locator('.sources a:focus')).toHaveCount(1);

  const footnoteLink = page.locator('[data-footnote-ref]').first();
  const source = page.locator('.sources li').first();
  await tabTo(page, source.locator('[data-footnote-backref]').first());
  await page.keyboard.press('Enter');
  await expect(footnoteLink).toBeInViewport();
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false, expectedErrors: [/^failed: \S+\.js csp$/] });

  test('a footnote links to its source', async ({ page }) => {
    await page.goto(PATH);
    await page.locator('[data-footnote-ref]').first().click();
    await expect(page.locator('.sources :target')).toBeInViewport();
  });
});
