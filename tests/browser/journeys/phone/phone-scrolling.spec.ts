import type { Locator } from '@playwright/test';
import { findLabelProblems } from '../../support/diagram-labels.ts';
import { fixture } from '../../support/fixtures.ts';
import { linkToCue } from '../../support/link-to-cue.ts';
import { PlayerDriver } from '../../support/player.ts';
import { openArticle, openStepsArticle } from '../../support/reading.ts';
import { leaveSheet } from '../../support/sheet.ts';
import { expect, test } from '../../support/test.ts';
import { LANDSCAPE_TABLET, PINNED_PHONE, SMALL_PHONE } from '../../support/windows.ts';

test.use({ viewport: SMALL_PHONE, reducedMotion: 'reduce', fullFrameRate: true });

const boxOf = (element: Locator): Promise<DOMRect> =>
  element.first().evaluate((node) => node.getBoundingClientRect().toJSON());

test('The first diagram starts on the first screen, and shares a screen with its quiz @phone', async ({
  page,
}) => {
  await page.setViewportSize(PINNED_PHONE);
  for (const slug of ['opening-quiz', 'built-up-replication']) {
    await page.goto(fixture(slug));
    const diagram = await boxOf(page.locator('.cluster-diagram'));
    const answers = await boxOf(page.locator('.guesses'));
    const header = await boxOf(page.getByRole('banner'));
    expect(PINNED_PHONE.height - diagram.top).toBeGreaterThanOrEqual(150);
    expect(answers.top).toBeGreaterThan(diagram.bottom);
    expect(answers.bottom - diagram.top).toBeLessThanOrEqual(PINNED_PHONE.height - header.height);
    await expect(page.locator('.panel-prompt').first()).toBeHidden();
  }
});

for (const [slug, actions] of [
  ['several-figures', ['fail array', 'hang NODE1']],
  ['built-up-replication', ['suspend-copy SG1', 'write SG1']],
] as const)
  test(`Each still of a failure in ${slug} plays to the result that it states @phone`, async ({
    page,
  }) => {
    await page.goto(fixture(slug));
    for (const action of actions) {
      const frame = page.locator(`.failure-frame:has([data-do="${action}"])`);
      const button = frame.locator('[data-do]');
      const player = new PlayerDriver(page, (await button.getAttribute('data-figure-id')) ?? '');
      const [result = ''] = (await frame.locator('figcaption').innerText()).split('\n');
      await button.press('Enter');
      // A still of a repaired outage describes that outage, and not the ending.
      const service = await frame.locator('.static-status').innerText();
      if (service.includes('before recovery')) await player.expectState({ service: 'online' });
      else await expect(player.ending).toContainText(result.trim());
      await expect(player.ending).toBeVisible();
      await expect(player.diagram).toBeInViewport();
      await leaveSheet(page);
      await expect(button).toBeInViewport();
    }
  });

test('A state that no action names has a still @phone', async ({ page }) => {
  await page.goto(fixture('manual-recovery'));
  const still = page.locator('.step-diagram');
  await expect(still.locator('.static-status')).toHaveAttribute('data-tone', 'failed');
  await still.scrollIntoViewIfNeeded();
  await expect(still.locator('.cluster-diagram')).toBeInViewport({ ratio: 0.99 });
});

test('An anchor or a share link opens a player that a frame replaces @phone', async ({ page }) => {
  const player = await openArticle(page, 'several-figures', 'scc-storage');
  await expect(player.root).toBeHidden();
  const shareLink = await linkToCue(player.actionLink('fail array'), player.id);
  for (const [fragment, service] of [
    ['#scc-storage', 'online'],
    [shareLink, 'down'],
  ] as const) {
    await page.goto('about:blank');
    await page.goto(`${fixture('several-figures')}${fragment}`);
    await player.expectState({ service });
    await expect(player.diagram).toBeInViewport();
  }
});

test('On a tablet, stills are as wide as the text, and stay when a parameter changes @phone', async ({
  page,
}) => {
  await page.setViewportSize(LANDSCAPE_TABLET);
  await openStepsArticle(page);
  const text = await boxOf(page.locator('.scene-text > p'));
  for (const selector of ['.failure-frame', '.waterfall']) {
    const diagram = page.locator(`${selector} .cluster-diagram`).first();
    expect((await boxOf(diagram)).width, selector).toBeGreaterThan(text.width - 4);
    expect(await findLabelProblems(diagram), selector).toEqual([]);
  }
  await page.locator('.waterfall select').selectOption({ label: '20' });
  await expect(page.locator('.waterfall[data-changed] .cluster-diagram:visible')).toHaveCount(3);
});

test('The handle of the arbitration chart stays clear of the edges of the screen @phone', async ({
  page,
}) => {
  const player = await openArticle(page, 'adjusted-figures', 'scc-split');
  for (const key of ['End', 'Home']) {
    await player.root.locator('.plot-slider').press(key);
    const { left, right } = await boxOf(player.root.locator('.plot-handle'));
    expect(Math.min(left, SMALL_PHONE.width - right), key).toBeGreaterThanOrEqual(12);
  }
});
