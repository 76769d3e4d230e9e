import type { FrameLocator, Locator } from '@playwright/test';
import { expect } from './test.ts';

/** Returns a figure's tool, after opening the More menu if the tool is not in the row of controls. */
export async function toolOf(
  figure: Locator | FrameLocator,
  name: string | RegExp,
): Promise<Locator> {
  const tool = figure.getByRole('button', { name, exact: typeof name === 'string' });
  await expect(figure.locator(':is(.player-tools, .frame-more) > button').last()).toBeEnabled();
  // Another panel can cover the More button, so it is not clicked.
  if (!(await tool.isVisible())) await figure.locator('[data-opens="more"]').press('Enter');
  return tool;
}

export async function pressTool(
  figure: Locator | FrameLocator,
  name: string | RegExp,
): Promise<void> {
  await (await toolOf(figure, name)).press('Enter');
}
