import { expectParts } from '../../figures/open-case.ts';
import { cue } from '../../support/cues.ts';
import { fixture } from '../../support/fixtures.ts';
import { scrollToReadingLine } from '../../support/scrolling.ts';
import { expect, test } from '../../support/test.ts';

test.use({ reducedMotion: 'reduce', fullFrameRate: true });

const ARTICLE = fixture('replication-details');

test('Each simulation shows the parts and runs that its text names @desktop', async ({ page }) => {
  await page.goto(ARTICLE);
  const player = (id: string) => page.locator(`[data-simulation="${id}"][data-ready="true"]`);

  await test.step('after a quiz, a reader watches the other disk fail', async () => {
    const quiz = page.locator('#ask-lcr-log-disk-dies');
    const guess = quiz.getByRole('button').first();
    await guess.press('Enter');
    await expectParts(player('lcr'), { '.disk-drive[data-tone="failed"]': { holds: 'logs' } });
    await quiz.locator(cue({ play: 'database-disk-dies' })).press('Enter');
    await expectParts(player('lcr'), { '.disk-drive[data-tone="failed"]': { holds: 'database' } });
    await expect(guess).toHaveAttribute('aria-pressed', 'true');
  });

  await test.step('the first start button plays the run that the simulation names', async () => {
    await scrollToReadingLine(page.locator('#a-single-copy'));
    await player('one-server').locator('[data-start]').first().click();
    await expect(player('one-server').locator('[data-part="E"]')).toHaveAttribute(
      'data-tone',
      'failed',
    );
    await expect(player('one-server').locator('[data-part="L"]')).toHaveAttribute(
      'data-tone',
      'online',
    );
  });

  await test.step('the votes of CCR appear when the text introduces them, and stay', async () => {
    await scrollToReadingLine(page.getByText('This paragraph is about something else'));
    await expect(player('ccr').locator('.quorum-row')).toHaveCSS('opacity', '1');
    await scrollToReadingLine(page.getByText('This paragraph comes before the votes'));
    await expect(player('ccr').locator('.quorum-row')).toHaveCSS('opacity', '0');
  });
});

for (const deviceTag of ['@desktop', '@phone'])
  test(`Each step of a mailbox’s recovery has its own diagram ${deviceTag}`, async ({ page }) => {
    await page.goto(ARTICLE);
    const player = page.locator('[data-simulation="scr"][data-ready="true"]');
    const parts = ['.duplicate-disk', '.duplicate-disk[data-in-use]', '[data-recovered]'];
    for (const [index, part] of parts.entries()) {
      await scrollToReadingLine(page.locator('li:has([data-figure-id="scr"])').nth(index));
      await expect(player.locator(part)).toBeVisible();
      for (const later of parts.slice(index + 1)) await expect(player.locator(later)).toBeHidden();
    }
  });

test('A link to the scenario that a figure used to show still opens its run @desktop', async ({
  page,
}) => {
  for (const name of ['run', 'one-server']) {
    await page.goto('about:blank');
    await page.goto(`${ARTICLE}#${name}=one-server@3;at=90000;do=60200:fail+E`, {
      waitUntil: 'commit',
    });
    const player = page.locator('[data-scenario="one-server"]');
    await expect(player).toHaveAttribute('data-instant', '90000');
    await expect(player).toHaveAttribute('data-service', 'down');
  }
});
