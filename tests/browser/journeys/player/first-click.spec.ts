// A figure that moves on arrival must still answer the reader's first click.
import type { Locator, Page } from '@playwright/test';
import { PUBLISHED_ARTICLES } from '../../support/articles.ts';
import { openPlayerWithClockPaused } from '../../support/player.ts';
import { expect, test } from '../../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'no-preference' } });

/** The articles that open with no figure, or with a walkthrough, which has no menus. */
const PROCEDURES = /^(managing-|setting-up-|recovering-)/;
const ARTICLES = PUBLISHED_ARTICLES.map(({ slug }) => slug).filter(
  (slug) => !PROCEDURES.test(slug),
);

async function openingFigureOf(page: Page, slug: string): Promise<Locator> {
  await page.goto(`articles/${slug}/`);
  const figure = page.locator('[data-ready]').first();
  await expect(figure).toHaveAttribute('data-ready', 'true');
  return figure;
}

async function expectMenuToStayOpen(figure: Locator): Promise<void> {
  await figure.evaluate(async () => {
    for (let frame = 0; frame < 4; frame += 1) await new Promise(requestAnimationFrame);
  });
  await expect(figure.getByRole('dialog')).toBeVisible();
  await expect(figure).not.toHaveAttribute('data-playing', 'true');
}

for (const slug of ARTICLES)
  test(`The first click in ${slug} opens a menu @desktop`, async ({ page }) => {
    const figure = await openingFigureOf(page, slug);
    await figure.locator('[data-opens]').filter({ visible: true }).first().click();
    await expectMenuToStayOpen(figure);
  });

for (const [slug, part] of [
  ['local-continuous-replication', 'E'],
  ['cluster-continuous-replication', 'NODE1'],
] as const)
  test(`A click on ${part} stops the log shipping in ${slug} @desktop`, async ({ page }) => {
    const figure = await openingFigureOf(page, slug);
    await expect(figure).toHaveAttribute('data-playing', 'true');
    await figure.locator(`[data-part="${part}"]:not([data-press])`).first().click();
    await expectMenuToStayOpen(figure);
  });

test('The diagram answers a click at once, and the panel follows after a paint @desktop', async ({
  page,
}) => {
  const player = await openPlayerWithClockPaused(page);
  await player.plug.click();
  await expect(player.nodeBox('NODE1')).toHaveAttribute('data-power', 'false');
  await expect(player.narration).toHaveAttribute('data-mode', 'idle');
  await page.clock.runFor(100);
  await expect(player.narration).toHaveAttribute('data-mode', 'playing');
});
