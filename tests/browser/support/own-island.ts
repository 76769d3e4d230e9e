import type { Page } from '@playwright/test';
import { loadScenario } from '#authoring';
import { execute, parseAction, planOf } from '#model';
import { outcomeOf } from '#presentation';
import { expect } from './test.ts';

/** Opens the manual's example, and checks that its island agrees with the model in Node. */
export async function expectDocumentedIslandToRun(page: Page): Promise<void> {
  const plan = planOf(loadScenario('scc-two-nodes'));
  const action = parseAction(plan, 'power-off NODE1');
  const { downtimeMs } = outcomeOf(
    execute({ plan, actions: [{ at: plan.scenario.start, action }] }),
  );
  await page.goto('articles/my-island/');
  const island = page.locator('[data-on-stage] #power astro-island:not([ssr])');
  await expect(page.locator('#power > figcaption')).toBeVisible();
  await island.getByRole('button').press('Enter');
  await expect(island.getByRole('status')).toContainText(String(downtimeMs / 1000));
}
