import type { Page } from '@playwright/test';
import { holdScripts } from '../../support/delay-scripts.ts';
import { fixture } from '../../support/fixtures.ts';
import { scrollToReadingLine } from '../../support/scrolling.ts';
import { expect, test } from '../../support/test.ts';

test.use({ reducedMotion: 'reduce', fullFrameRate: true });

/** Expects a widget to have the same height at its start and in each state that the text names. */
async function expectConstantHeight(page: Page, id: string, maxHeight: number): Promise<void> {
  const widget = page.locator(`[data-widget="${id}"]`);
  await scrollToReadingLine(page.locator('.scene', { has: widget }));
  await expect(widget).toHaveAttribute('data-ready', 'true');
  const heightNow = () => widget.evaluate((root: HTMLElement) => root.offsetHeight);
  const height = await heightNow();
  expect(height, id).toBeLessThanOrEqual(maxHeight);
  for (const text of await page.locator(`[data-cue][data-figure-id="${id}"]`).all()) {
    await scrollToReadingLine(text);
    expect(await heightNow(), id).toBe(height);
  }
}

test('The quorum diagram shows each named state in any order, without changing its height, the focus or the URL @desktop', async ({
  page,
}) => {
  await page.goto(fixture('widget-states'));
  const url = page.url();
  const widget = page.locator('[data-widget="votes"]');
  const headline = widget.locator('.status b').first();
  await expectConstantHeight(page, 'votes', 900);
  await expect(widget.getByRole('combobox')).toHaveCount(0);

  await scrollToReadingLine(page.getByRole('button', { name: 'split four members' }));
  await expect(headline).toHaveText('The cluster loses quorum');
  await expect(widget.getByRole('status')).toContainText('etcd');
  await expect(widget.getByRole('status')).toHaveAttribute('aria-live', 'off');

  await scrollToReadingLine(page.getByRole('button', { name: 'reconnect the link' }));
  await expect(widget.locator('.cost.data')).toHaveAttribute('data-tone', 'failed');

  const marker = page.locator('span[data-cue][data-figure-id="votes"]').first();
  await expect(marker).toBeEmpty();
  await scrollToReadingLine(marker);
  await expect(headline).toHaveText('The second site keeps quorum');

  await page.evaluate(() => scrollTo(0, 0));
  await expect(headline).toHaveText('All nodes are online and connected');
  await expect(widget.getByRole('button', { name: 'Both sites' })).toBeVisible();
  const focusAndUrl = await page.evaluate(() => [document.activeElement?.tagName, location.href]);
  expect(focusAndUrl).toEqual(['BODY', url]);

  await test.step('a press has a screen reader read the announcer afresh', async () => {
    const action = page.getByRole('button', { name: 'split four members' });
    await scrollToReadingLine(action);
    const announcer = widget.locator('[role="status"]');
    await expect(announcer).toHaveAttribute('aria-live', 'off');
    await announcer.evaluate((element) =>
      new MutationObserver(() => (element.dataset['refreshed'] = 'true')).observe(element, {
        attributeFilter: ['aria-hidden'],
      }),
    );
    await action.press('Enter');
    await expect(widget.getByRole('status')).toHaveAttribute('data-refreshed', 'true');
    await expect(announcer).toHaveAttribute('aria-live', 'polite');
  });

  await test.step('the main button repairs the failure of an inline action', async () => {
    await page.getByRole('button', { name: 'fail the witness' }).press('Enter');
    await widget.locator('[data-repairs]').press('Enter');
    await expect(widget.locator('[data-server]')).toHaveCount(2);
    await expect(widget.locator('[data-repairs]')).toHaveCount(0);
    await expect(widget.locator('.figure-note')).toBeFocused();
  });
});

test('On a phone the quorum diagram keeps one height, of at most 630 px, in every named state @phone', async ({
  page,
}) => {
  await page.goto(fixture('widget-states'));
  await expectConstantHeight(page, 'votes', 630);
});

test('Split-brain simulations share one stage, even if they load late @desktop', async ({
  page,
}) => {
  const releaseScripts = await holdScripts(page, 'SplitBrainSimulation');
  await page.goto(fixture('widget-states'));
  await scrollToReadingLine(page.locator('.do[data-do="stop-etcd"]'));
  releaseScripts();
  const patroni = page.locator('[data-widget="patroni"]');
  await expect(patroni.locator('.status b').first()).toHaveText('No node is serving clients');
  await expect(patroni).toContainText('NODE2 cannot take over');

  for (const product of ['patroni', 'pacemaker']) await expectConstantHeight(page, product, 899);
  const pacemaker = page.locator('[data-widget="pacemaker"]');
  await expect(pacemaker.getByText('The fence device does not respond')).toBeInViewport();
});

test('A button whose result is already on the stage replays the change @desktop', async ({
  page,
}) => {
  await page.goto(fixture('adjusted-figures'));
  for (const id of ['calculator', 'recovery-timeline', 'uptime-strip', 'years']) {
    const button = page.locator(`.do[data-figure-id="${id}"]`).first();
    const status = page.locator(`[data-widget="${id}"] [role="status"]`);
    await scrollToReadingLine(button);
    await expect(status).toBeVisible();
    await expect(button).toHaveRole('button');
    const seen = await status.evaluateHandle((band) => {
      const texts = new Set([band.textContent]);
      const changes = { subtree: true, childList: true, characterData: true };
      new MutationObserver(() => texts.add(band.textContent)).observe(band, changes);
      return texts;
    });
    await button.press('Enter');
    await expect.poll(() => seen.evaluate((texts) => texts.size), id).toBeGreaterThan(1);
  }
});

test('A link to a figure does not announce a run that the reader has not made @desktop', async ({
  page,
}) => {
  for (const id of ['uptime-strip', 'years']) {
    await page.goto(`${fixture('adjusted-figures')}#${id}`);
    await expect(page.locator(`#${id} astro-island:not([ssr])`)).toBeAttached();
    await expect(page.locator(`[data-on-stage] > #${id}`)).toBeInViewport();
    await expect(page.locator('.follow-text span')).toBeHidden();
  }
  await expect(page.locator('.follow-text')).toBeHidden();
});
