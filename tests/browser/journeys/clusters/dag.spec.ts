import { fixture } from '../../support/fixtures.ts';
import { loadPlayer } from '../../support/player.ts';
import { expectUsable } from '../../support/layout.ts';
import { panelProblemsOf } from '../../support/panel.ts';
import { expect, test } from '../../support/test.ts';
import { PINNED_PHONE } from '../../support/windows.ts';
import { openSheetIfPinned } from '../../support/pinned.ts';
import { scrollToReadingLine } from '../../support/scrolling.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

test('Failing a disk from the DAG diagram shows which database copy is activated', async ({
  page,
}, { project }) => {
  const player = await loadPlayer(page, 'embed/dag/');
  const { root, narration } = player;
  const states = player.diagram.locator('[data-part^="DB1."]');
  await expect(states).toContainText(['mounted', '5 logs behind', 'up to date']);
  // Only the copy that is up to date keeps its status for screen readers.
  await expect(states.locator('.routine')).toHaveCount(1);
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

test('On the stage, a DAG marks its active copies and has a one-line tally @desktop', async ({
  page,
}) => {
  const player = await loadPlayer(page, fixture('database-copies'));
  await scrollToReadingLine(player.inlineAction('fail DB1.MBX1'));
  expect((await player.diagram.locator('.vote-tally').boundingBox())?.height).toBeLessThan(40);
  const passiveColour = await player
    .part('DB2.MBX3')
    .evaluate((copy) => getComputedStyle(copy).backgroundColor);
  await expect(player.part('DB2.MBX2')).not.toHaveCSS('background-color', passiveColour);
});

for (const device of ['@desktop', '@phone']) {
  test(`A site that restarts in DAC mode is not split-brain ${device}`, async ({
    page,
    isMobile,
  }) => {
    if (isMobile) await page.setViewportSize(PINNED_PHONE);
    const player = await loadPlayer(page, fixture('database-copies'), 'dag-two-sites');
    await page.getByRole('combobox', { name: /DAC/ }).selectOption({ label: 'on' });
    await player.inlineAction('power-off MBX1').press('Enter');
    await openSheetIfPinned(player.root);
    await expect(player.sentence).toContainText('DAC mode');
    await expect(player.root).not.toContainText(/split-brain/i);
    await expect.poll(() => panelProblemsOf(player.root)).toEqual([]);
  });

  test(`The loss of a server without a vote is blamed on that server ${device}`, async ({
    page,
    isMobile,
  }) => {
    if (isMobile) await page.setViewportSize(PINNED_PHONE);
    const player = await loadPlayer(page, fixture('database-copies'));
    await player.inlineAction('power-off MBX3').press('Enter');
    await openSheetIfPinned(player.root);
    await expect(player.narration).toContainText('If MBX1 fails');
    await expect.poll(() => panelProblemsOf(player.root)).toEqual([]);
    await player.diagram.locator('[data-plug][data-part="MBX2"]').press('Enter');
    await expect(player.sentence).toContainText('MBX2');
    await expect.poll(() => panelProblemsOf(player.root)).toEqual([]);
  });
}
