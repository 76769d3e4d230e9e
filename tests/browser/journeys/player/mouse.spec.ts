import type { Locator } from '@playwright/test';
import { buildShareLinkFragment } from '#presentation';
import { ExpectedRun, FAILOVER } from '../../support/expected-run.ts';
import { fixture } from '../../support/fixtures.ts';
import { loadPausedPlayer, loadPlayer, PLAYER_PATH } from '../../support/player.ts';
import { dragTimelineTo } from '../../support/timeline.ts';
import { expect, test } from '../../support/test.ts';

test('Clicking a quiz answer starts a failover to NODE2, and the event log shows the cause of each event @desktop', async ({
  page,
}) => {
  const player = await loadPausedPlayer(page);
  await player.expectState({ service: 'online', owner: 'NODE1', phase: 'rest' });
  await page.locator('.guess').first().click();
  await page.clock.runFor(1_000);
  await player.expectState({ playing: true, service: 'down', owner: 'NODE1' });
  await expect(player.nodeBox('NODE1')).toContainText('off');

  await player.setPlaybackSpeed(30);
  await page.clock.resume();
  await player.expectPlaybackFinished();
  await player.expectState({ service: 'online', owner: 'NODE2', instant: FAILOVER.end });
  await expect(player.nodeBox('NODE2')).toContainText('Database');
  await expect(player.nodeBox('NODE1')).toContainText('off');
  const reasons = await player.openReasons();
  await expect(reasons.getByLabel(`Downtime: ${FAILOVER.metric('outage')}`)).toBeVisible();
  await page.keyboard.press('Escape');

  await player.openEvents();
  const declaredDown = FAILOVER.sentence('node-declared-down');
  const entry = player.logEntry(declaredDown.text);
  const cause = FAILOVER.sentence('node-powered-off').text;
  await expect(entry).not.toContainText(cause);
  await player.whyButton(declaredDown.text).click();
  await expect(entry).toContainText(declaredDown.why);
  await expect(entry.getByRole('list', { name: 'Causes of this event' })).toContainText(cause);
  await entry.getByRole('button', { name: 'Go to this moment' }).click();
  await player.expectState({ instant: FAILOVER.first('node-declared-down').at });
});

test('The diagram answers a click at once, and the panel follows after a paint @desktop', async ({
  page,
}) => {
  const player = await loadPausedPlayer(page);
  await player.plug.click();
  await expect(player.nodeBox('NODE1')).toHaveAttribute('data-power', 'false');
  await expect(player.narration).toHaveAttribute('data-mode', 'idle');
  await page.clock.runFor(100);
  await expect(player.narration).toHaveAttribute('data-mode', 'playing');
});

test('An action whose run has a fault and a repair performs both @desktop', async ({ page }) => {
  const player = await loadPlayer(page, fixture('reference-sections'));
  await player.actionLink('fail E').click();
  await player.button('Pause').click();
  await player.slider.press('End');
  await player.openEvents();
  await expect(player.log).toContainText('You replace disk E');
});

test('The diagram shows the mailbox server moving during failover, and shows it back on the failed node after rewinding @desktop', async ({
  page,
}) => {
  const takeoverAt = FAILOVER.first('group-taken').at;
  const halfWay = takeoverAt + 450;
  const link = buildShareLinkFragment(FAILOVER.narratedRun.execution.run, halfWay);
  const player = await loadPlayer(page, PLAYER_PATH + link);
  await player.expectState({ ready: true, instant: halfWay, playing: false });
  const middleOf = async (part: Locator): Promise<number> => {
    const box = await part.boundingBox();
    return box ? box.x + box.width / 2 : Number.NaN;
  };
  const node1Centre = await middleOf(player.nodeBox('NODE1'));
  const node2Centre = await middleOf(player.nodeBox('NODE2'));
  const group = player.diagram.locator('.resource-group');
  expect(await middleOf(group)).toBeCloseTo((node1Centre + node2Centre) / 2, 0);
  const quorumLock = player.diagram.locator('[data-holds="quorum"] .disk-lock');
  await expect(quorumLock).toHaveAttribute('data-holder', 'NODE2');

  await dragTimelineTo(player, takeoverAt - 1_500);
  expect(await middleOf(group)).toBeCloseTo(node1Centre, 0);
  await expect(quorumLock).toHaveAttribute('data-lock', 'claimed');
});

test('An action after rewinding starts a new run from that point and keeps the previous run @desktop @deep', async ({
  page,
}) => {
  const player = await loadPlayer(page);
  await player.actionLink('power-off NODE1').click();
  await player.setPlaybackSpeed(30);
  await player.expectPlaybackFinished();

  const declaredDownAt = FAILOVER.first('node-declared-down').at;
  await dragTimelineTo(player, declaredDownAt - 3_000);
  const cursor = await player.playbackPosition();
  expect(cursor).toBeLessThan(declaredDownAt);
  await player.expectState({ phase: FAILOVER.phase(cursor), playing: false });

  await player.openActions();
  await (await player.findAction('cut private')).click();
  const runWithBothFaults = ExpectedRun.run(
    player.id,
    { cursor: FAILOVER.first('node-powered-off').at - 1, action: 'power-off NODE1' },
    { cursor, action: 'cut private' },
  );
  await player.expectPlaybackFinished();
  await player.expectState({ instant: runWithBothFaults.end, owner: 'NODE2' });

  await player.openActions();
  const runButtons = player.root.getByRole('group', { name: 'Your runs' });
  await player.findAction(runButtons);
  await expect(runButtons.getByRole('button', { pressed: true })).toHaveText(
    /NODE1.*private network/,
  );
  await expect(await player.findAction('mend private')).toBeVisible();
  for (const [name, repairCount] of [
    [/NODE1$/, 0],
    [/private network/, 1],
  ] as const) {
    await (await player.findAction(runButtons)).getByRole('button', { name }).click();
    await player.openActions();
    await expect(await player.findAction('mend private')).toHaveCount(repairCount);
  }
});
