import { PlayerDriver } from '../../support/player.ts';
import { expectUsable } from '../../support/layout.ts';
import { expect, test } from '../../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

test('Failing a disk from the DAG diagram shows which database copy is activated', async ({
  page,
}, { project }) => {
  await page.goto('embed/dag/');
  const player = new PlayerDriver(page, 'dag');
  await player.ready();
  const { root, narration } = player;
  const states = player.diagram.locator('[data-part^="DB1."]');
  await expect(states).toContainText(['mounted', '5 logs behind', 'up to date']);
  await expect(states.locator('.routine')).toHaveCount(0);
  const failDiskButton = player.partMenu.locator('[data-action="fail DB1.MBX1"]');
  await player.clickUntilVisible(states.first(), failDiskButton);
  await player.clickUntilVisible(failDiskButton, states.filter({ hasText: 'disk failed' }));
  await player.explainEachStep();
  await player.step();
  await expect(narration).toContainText('Active Manager selects the copy of DB1 on MBX3');
  await expect(root).toContainText('3 of 4 databases mounted');
  await player.step();
  await expect(states).toContainText(['disk failed', 'up to date', 'mounted']);
  await expect(root).toContainText('All databases are mounted');
  await expectUsable(page, project);
});
