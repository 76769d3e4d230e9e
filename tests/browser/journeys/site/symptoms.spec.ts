import { expect, test } from '../../support/test.ts';

test('A symptom replaces the groups and plays its own run, and Back returns to its link', async ({
  page,
}) => {
  await page.goto('symptoms/');
  const link = page.locator('.symptom-groups a[href="#unreachable-after-failover"]');
  const player = page.locator('[data-simulation]');
  await link.press('Enter');
  await expect(page.locator('.symptom:visible h2')).toBeFocused();
  await expect(link).toBeHidden();
  // On a phone, the example is below the answer, and loads when the reader gets there.
  await page.locator('.example-player').scrollIntoViewIfNeeded();
  await expect(player).toHaveAttribute('data-scenario', 'stale-arp');
  await expect(player).toHaveAttribute('data-service', /down|coming-back/);
  await page.goBack();
  await expect(link).toBeFocused();
  await expect(player).toHaveCount(0);
});

test('An example ends with a replay, and leaves the repairs to the answer', async ({ page }) => {
  await page.goto('symptoms/#moved-and-not-mounted');
  const player = page.locator('.example-player');
  await player.scrollIntoViewIfNeeded();
  await expect(player.locator('.player-panel')).toHaveAttribute('data-mode', 'ending');
  await expect(player.locator('.panel-actions > .button')).toHaveCount(1);
});

test('A log gets a simulation only after the reader picks a cause', async ({ page }) => {
  await page.goto('symptoms/');
  await page.getByRole('link', { name: 'Try a sample log' }).click();
  const cause = page.locator('.cause a').first();
  await expect(cause).toHaveAttribute('href', '#witness-gone-then-a-node');
  await expect(cause).toBeInViewport();
  await expect(page.locator('.effects .stated')).toBeVisible();
  await expect(page.locator('[data-simulation]')).toHaveCount(0);
  await cause.click();
  await page.locator('.example-player').scrollIntoViewIfNeeded();
  await expect(page.locator('[data-simulation="witness-gone-then-a-node"]')).toBeVisible();
  await page.locator('.back-link').press('Enter');
  await expect(cause).toBeFocused();
  await page.locator('.back-link').press('Enter');
  await expect(page.locator('.symptom-groups')).toBeInViewport();
  await expect(page.getByRole('textbox')).toHaveValue('');
});

test('A logged event links to its moment in the example', async ({ page }) => {
  await page.goto('symptoms/#failed-over-by-itself');
  await page.locator('[data-chosen]').getByRole('link', { name: '1135', exact: true }).click();
  const [, instant = ''] = /at=(\d+)/.exec(page.url()) ?? [];
  await expect(page.locator('[data-simulation]')).toHaveAttribute('data-instant', instant);
  await page.reload();
  await expect(page.locator('[data-simulation]')).toHaveAttribute('data-instant', instant);
});

test('Typed words lead to an answer whose next step is in view on a small laptop', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto('symptoms/');
  await page.getByRole('textbox').fill("my database won't mount");
  await page.getByRole('textbox').press('Enter');
  await page.locator('.search-results a').first().click();
  await expect(page.locator('#moved-and-not-mounted .do-now')).toBeInViewport({ ratio: 1 });
  await page.goBack();
  await page.goBack();
  await expect(page.locator('.symptom-groups')).toBeVisible();
});

test('Back leads from a pasted log to the groups, and Forward to its results', async ({ page }) => {
  await page.goto('symptoms/');
  await page.getByRole('textbox').fill('Event ID: 1135\nEvent ID: 1177');
  await page.locator('.look-up').click();
  await expect(page).toHaveURL(/symptoms\/#results$/);
  await page.goBack();
  await expect(page.locator('.symptom-groups')).toBeVisible();
  await page.goForward();
  await expect(page.locator('.matched-events #event-1177')).toBeVisible();
});

test('A typed term lists its symptoms, whose examples can be paused and recommend no repair', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.goto('symptoms/#q=split+brain');
  const leading = page.locator('.search-results li:is(:nth-child(2), :nth-child(3))');
  await expect(leading.locator('[href$="#mounted-twice"]')).toBeInViewport();
  await leading.locator('[href$="#both-nodes-active"]').click();
  const player = page.locator('[data-simulation="both-nodes-active"]');
  await expect(player.locator('[data-mode="playing"] .playback')).toBeInViewport({ ratio: 0.99 });
  await player.locator('.run-action').click();
  await expect(player.locator('.main-action')).toBeVisible();
  await expect(player.locator('[data-suggests]:visible')).toHaveCount(0);
  await player.locator('.main-action').click();
  await expect(player.locator('[data-ending]')).toHaveCount(0);
});

test('Every answer is printed', async ({ page }) => {
  await page.goto('symptoms/');
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('.symptom:visible')).toHaveCount(
    await page.locator('.symptom-groups a').count(),
  );
});

test('The answer for an event ID has the size and colour of body text', async ({ page }) => {
  await page.goto('symptoms/#events=5120');
  const { color, fontSize } = await page.locator('.log-results').evaluate((results) => {
    const style = getComputedStyle(results);
    return { color: style.color, fontSize: style.fontSize };
  });
  const answer = page.locator('.matched-events .row small');
  await expect(answer).toHaveCSS('color', color);
  await expect(answer).toHaveCSS('font-size', fontSize);
});
