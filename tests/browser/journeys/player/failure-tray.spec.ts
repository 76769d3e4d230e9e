import type { Locator } from '@playwright/test';
import { expectAccessible } from '../../support/accessibility.ts';
import { fixture } from '../../support/fixtures.ts';
import { loadPlayer, PLAYER_PATH } from '../../support/player.ts';
import { expect, test } from '../../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

for (const [path, colorScheme, tag] of [
  [PLAYER_PATH, 'light', ''],
  ['', 'dark', ''],
  ['embed/scc-two-nodes/', 'light', '@deep'],
] as const)
  test(`At /${path}, failures add up, and Reset shows what each one costs alone @desktop ${tag}`, async ({
    page,
  }) => {
    await page.emulateMedia({ colorScheme });
    const player = await loadPlayer(page, path);
    const results = player.actions.locator('[data-failure-result]');
    const diagram = await player.diagram.boundingBox();
    await player.openTray();
    expect(await player.diagram.boundingBox()).toEqual(diagram);
    await player.tile('power-off NODE2').hover();
    await expect(player.nodeBox('NODE2').locator('[data-defined]').first()).toBeVisible();
    await player.tile('power-off NODE1').press('Enter');
    await player.expectEnding('restored');

    await player.openTray();
    await expect(player.tile('power-off NODE1')).toBeDisabled();
    await expect(results).toHaveAttribute('data-failure-result', 'automatic');
    await player.tile('power-off NODE2').press('Enter');
    await player.expectEnding('down');

    await player.openTray();
    const firstButton = player.actions.locator('button').first();
    await expect(firstButton).toHaveAttribute('data-suggests', /power-on/);
    await expect(results).toHaveCount(0);
    await expectAccessible(page, '.tray');
    await player.actions.locator('.reset').press('Enter');
    await player.expectState({ service: 'online', owner: 'NODE1' });
    await expect(results).toHaveAttribute('data-failure-result', 'automatic');
    await expectAccessible(page, '.tray');
    await player.showAllActions();
    await expectAccessible(page, '.tray');
  });

test('A player rests on three tiles until the reader has run a failure @desktop', async ({
  page,
}) => {
  const player = await loadPlayer(page);
  const tiles = player.narration.locator('.failure-tiles > button');
  await expect(tiles).toHaveCount(3);
  await tiles.first().press('Enter');
  for (const ending of ['restored', 'repaired'] as const) {
    await player.expectEnding(ending);
    await player.mainButton.press('Enter');
  }
  await expect(player.actions.locator('[data-failure-result]')).toHaveCount(1);
  await player.expectState({ owner: 'NODE1' });
  await expect(tiles).toHaveCount(await player.actions.locator('[data-action]').count());
});

test('A sequence chart’s tray has room for all its tiles @desktop', async ({ page }) => {
  const player = await loadPlayer(
    page,
    `${fixture('decisive-settings')}#arbitration`,
    'arbitration',
  );
  await player.openTray();
  await expect(player.actions.locator('[data-action]').last()).toBeInViewport({ ratio: 0.99 });
});

/** Clicks each control in turn, and collects the actions that its player then has in `menu`. */
const actionsBehind = (controls: Locator, menu: string): Promise<readonly unknown[]> =>
  controls.evaluateAll(async (all, selector) => {
    const actions = new Set();
    for (const control of all) {
      const player = control.closest('[data-simulation]');
      control.dispatchEvent(new MouseEvent('click', { bubbles: true }));
      await new Promise((resolve) => setTimeout(resolve));
      for (const button of player?.querySelectorAll(`${selector} [data-action]`) ?? [])
        actions.add(button.getAttribute('data-action'));
    }
    return [...actions];
  }, menu);

test('Every action in the diagram is also in the action list, before and after faults @desktop', async ({
  page,
}) => {
  const player = await loadPlayer(page);
  await player.openActions();
  for (const action of ['power-off NODE1', 'cut public', 'fail array']) {
    const listed = await actionsBehind(await player.showAllActions(), '.tray');
    const parts = player.diagram.locator('[data-part]:not([data-plug])');
    const offered = await actionsBehind(parts, '.part-menu');
    expect(offered.length).toBeGreaterThan(8);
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
    expect(await actionsBehind(await player.showAllActions(), '.tray')).not.toContain(action);
  }
  await expect(await player.findAction('power-on NODE1')).toBeVisible();
});
