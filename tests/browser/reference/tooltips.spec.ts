import type { Page } from '@playwright/test';
import { readGlossary, findTerm } from '#authoring';
import { expectAccessible } from '../support/accessibility.ts';
import { tabTo } from '../support/keyboard.ts';
import { expect, test } from '../support/test.ts';

const PAGE = 'authors/components/term/';

const explanation = findTerm(readGlossary().terms, 'quorum disk')?.tip ?? '';

/** `disk` and `secondDiskLink` are differently worded links to the "quorum disk" entry. */
const termsOn = (page: Page) => ({
  disk: page.getByRole('link', { name: 'one shared disk' }),
  secondDiskLink: page.getByRole('link', { name: 'quorum disk', exact: true }),
  quorum: page.getByRole('link', { name: 'quorum', exact: true }),
  tip: page.getByRole('tooltip'),
});

test.beforeEach(async ({ page }) => {
  await page.goto(PAGE);
});

test('Hovering over a term shows its tooltip, which stays open under the pointer @desktop', async ({
  page,
}) => {
  const requests: string[] = [];
  page.on('request', (request) => {
    if (request.url().endsWith('tips.json')) requests.push(request.url());
  });
  await page.clock.install();
  await page.reload();
  const { disk, quorum, tip } = termsOn(page);
  await expect(tip).toBeHidden();
  await page.mouse.move(5, 5);
  expect(requests, 'tips.json requests before the first hover').toEqual([]);
  await disk.hover();
  await expect(tip).toHaveText(explanation);
  await expect(disk).toHaveAccessibleDescription(explanation);
  await tip.hover();
  await expect(tip).toBeVisible();
  // Wait longer than the tooltip's closing delay, which gives the pointer time to reach it.
  await page.clock.fastForward(2_000);
  await expect(tip).toBeVisible();
  await page.mouse.move(0, 0);
  await expect(tip).toBeHidden();

  await quorum.hover();
  await expect(tip).not.toHaveText(explanation);
  await expect(tip).not.toBeEmpty();
  await expect(quorum).toHaveAccessibleDescription(await tip.innerText());
  expect(requests, 'tips.json requests after the second tooltip').toHaveLength(1);
  await page.keyboard.press('Escape');
  await expect(tip).toBeHidden();
});

test('A tooltip follows keyboard focus, Escape closes it and Enter opens the glossary @desktop', async ({
  page,
}) => {
  const { disk, quorum, secondDiskLink, tip } = termsOn(page);
  await tabTo(page, disk);
  await expect(tip).toHaveText(explanation);
  await page.mouse.move(5, 5);
  await expect(tip).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(tip).toBeHidden();
  await expect(disk).toBeFocused();
  await page.keyboard.press('Tab');
  await expect(quorum).toBeFocused();
  await expect(tip).not.toHaveText(explanation);
  await page.keyboard.press('Tab');
  await expect(secondDiskLink).toBeFocused();
  await expect(tip).toHaveText(explanation);
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/\/glossary\/#quorum-disk$/);
  await expect(page.locator('#quorum-disk')).toBeInViewport();
});

test('The first tap on a term shows its tooltip, and the second opens the glossary @phone', async ({
  page,
}) => {
  const { disk, tip } = termsOn(page);
  await disk.tap();
  await expect(tip).toHaveText(explanation);
  await expect(page).toHaveURL(/\/authors\//);
  await page.locator('#attributes').tap();
  await expect(tip).toBeHidden();
  await disk.tap();
  await expect(tip).toBeVisible();
  await disk.tap();
  await expect(page).toHaveURL(/\/glossary\/#quorum-disk$/);
});

test('A tooltip causes no layout shift, fits the viewport, is accessible and has a border in forced colours @deep', async ({
  page,
}) => {
  const { disk, tip } = termsOn(page);
  const measureLayout = () =>
    page.evaluate(() => ({
      height: document.documentElement.scrollHeight,
      width: document.documentElement.scrollWidth,
      tops: [...document.querySelectorAll('main p, main dl, main h2')].map(
        (element) => element.getBoundingClientRect().top + scrollY,
      ),
    }));
  await disk.scrollIntoViewIfNeeded();
  const before = await measureLayout();
  await disk.focus();
  await expect(tip).toBeVisible();
  expect(await measureLayout()).toEqual(before);
  await expect(tip).toBeInViewport({ ratio: 1 });
  await expectAccessible(page);

  await page.emulateMedia({ forcedColors: 'active' });
  const [borderColour, background] = await tip.evaluate((element) => {
    const { borderTopColor, borderTopWidth, backgroundColor } = getComputedStyle(element);
    return [borderTopWidth === '0px' ? '' : borderTopColor, backgroundColor];
  });
  expect(borderColour).not.toBe('');
  expect(borderColour).not.toBe(background);
});

test.describe('When tooltips fail to load', () => {
  test.use({ expectedErrors: [/tips\.json/] });

  test('if tooltips fail to load, the first tap on a term opens the glossary @phone', async ({
    page,
  }) => {
    await page.route('**/tips.json', (route) => route.abort());
    await termsOn(page).disk.tap();
    await expect(page).toHaveURL(/\/glossary\/#quorum-disk$/);
  });
});

test.describe('Without JavaScript', () => {
  test.use({ javaScriptEnabled: false, expectedErrors: [/^failed: \S+\.js csp$/] });

  test('without JavaScript, a term is a plain link to the glossary', async ({ page }) => {
    await termsOn(page).disk.click();
    await expect(page).toHaveURL(/\/glossary\/#quorum-disk$/);
  });
});
