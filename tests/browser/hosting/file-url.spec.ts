import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { FIXTURE_SITE_FOLDER } from '../support/fixtures.ts';
import { expect, test } from '../support/test.ts';

// The browser logs an error for each script and font that it refuses to load from a file: URL.
test.use({ expectedErrors: [/file:/] });

test('A simulation opened from a file: URL explains why it cannot start @desktop', async ({
  page,
}) => {
  await page.goto(
    pathToFileURL(join(FIXTURE_SITE_FOLDER, 'articles/player-with-quiz/index.html')).href,
  );
  const figure = page.locator('figure#scc-two-nodes');
  await expect(figure.getByRole('alert')).toContainText('Start a web server');
  await page.locator('.guess').first().click();
  await expect(page.locator('.static-run:has(#scc-two-nodes-story)')).toBeVisible();
});
