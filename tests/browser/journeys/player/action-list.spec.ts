import type { Locator } from '@playwright/test';
import { openPlayer } from '../../support/player.ts';
import { expect, test } from '../../support/test.ts';

async function actionsIn(container: Locator): Promise<readonly string[]> {
  return container
    .locator('button[data-action]')
    .evaluateAll((buttons) =>
      buttons.map((button) => (button as HTMLElement).dataset['action'] ?? ''),
    );
}

test('Every action offered in the diagram is also in the action list, before and after faults @desktop', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const player = await openPlayer(page);
  await player.openActions();
  for (const action of ['power-off NODE1', 'cut public', 'fail array']) {
    const listed: string[] = [];
    for (const tab of await (await player.showAllActions()).all()) {
      await tab.press('Enter');
      listed.push(...(await actionsIn(player.actions)));
    }
    const parts = player.diagram.locator('[data-part]:not([data-plug])');
    const offered = new Set<string>();
    for (const part of await parts.all()) {
      await part.dispatchEvent('click');
      for (const actionText of await actionsIn(player.partMenu)) offered.add(actionText);
    }
    expect(offered.size).toBeGreaterThan(8);
    expect(listed).toEqual(expect.arrayContaining([...offered]));
    await expect(player.actions, 'selecting a part closes the list').toBeHidden();
    await page.keyboard.press('Escape');
    await player.openActions();
    await (await player.findAction(action)).dblclick();
    await expect(player.actions, 'choosing a fault closes the list').toBeHidden();
    await expect(player.button('Break something')).toBeFocused();
    for (const element of [player.diagram, player.narration, player.button('Replay')])
      await expect(element).toBeInViewport({ ratio: 0.9 });
    await player.narration.click({ trial: true });
    await player.openActions();
    await expect(await player.findAction(action)).toHaveCount(0);
  }
  await expect(await player.findAction('power-on NODE1')).toBeVisible();
  await expect(await player.findAction('power-off NODE1')).toHaveCount(0);
});

test('Break something takes the panel’s place, and the legend under More has outlined symbols @desktop', async ({
  page,
}) => {
  await page.goto('articles/local-continuous-replication/');
  const player = page.locator('[data-simulation="lcr"][data-ready="true"]');
  await player.locator('[data-opens=actions]').click();
  const menu = await player.getByRole('dialog').boundingBox();
  expect(menu).toEqual(await player.locator('.player-panel').boundingBox());
  await page.keyboard.press('Escape');
  await player.locator('[data-opens=more]').click();
  const envelope = player.locator('.popover [href="#change-message"]').first();
  await expect(envelope).toHaveCSS('fill', 'rgb(255, 255, 255)');
});
