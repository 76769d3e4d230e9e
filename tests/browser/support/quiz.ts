import { expect, type Locator } from '@playwright/test';

/** Answers a quiz and plays its run, which waits for a button if the figure is not in view. */
export async function playQuizRun(guess: Locator): Promise<void> {
  await guess.press('Enter');
  const question = guess.page().locator('.predict[data-answered]').last();
  await expect(question).toBeVisible();
  for (const button of await question.locator('.quiz-run').all()) await button.press('Enter');
}
