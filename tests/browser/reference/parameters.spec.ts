import { PARAMETER_NAMES, PARAMETER_REGISTRY } from '#model/parameters';
import { CONFIDENCE_LEVELS } from '#components/reference/parameter-confidence.ts';
import { HEARTBEAT_SECONDS } from '../support/durations.ts';
import { fixture } from '../support/fixtures.ts';
import { expect, test } from '../support/test.ts';

test('A reader looks up a parameter from an article', async ({ page }) => {
  await test.step('the parameter links to its row in the parameter reference', async () => {
    await page.goto(fixture('reference-sections'));
    await page.locator('a.parameter').first().click();
    await expect(page).toHaveURL(/\/parameters\/#heartbeatPeriod$/);
    await expect(page.locator('#heartbeatPeriod')).toBeInViewport();
  });

  await test.step('the reference lists every parameter and links to the scenarios that override it', async () => {
    const rows = await page
      .locator('.parameter-entry')
      .evaluateAll((all) =>
        all.map(({ id, textContent }) => [id, textContent?.replaceAll(/\s+/g, ' ')] as const),
      );
    expect(rows.map(([id]) => id).sort()).toEqual([...PARAMETER_NAMES].sort());
    const texts = new Map(rows);
    for (const name of PARAMETER_NAMES) {
      const { label, confidence, note } = PARAMETER_REGISTRY[name];
      for (const text of [label, note]) expect(texts.get(name), name).toContain(text);
      const level = CONFIDENCE_LEVELS[confidence];
      expect(texts.get(name), name).toContain(`${level.mark} ${level.name}`);
    }
    const row = page.locator('#heartbeatPeriod');
    await expect(row.locator('.value')).toHaveText(`${HEARTBEAT_SECONDS} s`);
    await expect(row.locator('.name p')).toHaveText([
      'Name: heartbeatPeriod',
      'Range: 200 ms to 10 s',
    ]);
    await expect(page.locator('#retryPeriodOnFailure .value')).toHaveText('disabled');

    const scenarioOverride = page.locator('#restartThreshold .change', {
      hasText: 'Reference sections',
    });
    await expect(scenarioOverride).toContainText('has a simulation that sets this value to 0');
    await scenarioOverride.getByRole('link').first().click();
    await expect(page).toHaveURL(/\/articles\/reference-sections\/#one-server$/);
  });
});
