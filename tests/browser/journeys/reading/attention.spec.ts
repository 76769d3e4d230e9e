import type { Locator } from '@playwright/test';
import { expectAccessible } from '../../support/accessibility.ts';
import { fixture } from '../../support/fixtures.ts';
import { PlayerDriver } from '../../support/player.ts';
import { openArticle } from '../../support/reading.ts';
import { scrollToReadingLine } from '../../support/scrolling.ts';
import { expect, test } from '../../support/test.ts';
import { pressTool } from '../../support/tools.ts';
import { openSheetIfPinned } from '../../support/pinned.ts';
import { paragraphRevealing, paragraphWithCue } from '../../support/cues.ts';

test.use({ reducedMotion: 'reduce', fullFrameRate: true });

/** Counts the pieces of text that a reader can see in an element, apart from the numbers of logs. */
const countLabels = (root: Locator): Promise<number> =>
  root.evaluate((element) => {
    const texts = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
    let count = 0;
    while (texts.nextNode()) {
      const { textContent, parentElement: label } = texts.currentNode;
      if (!textContent?.trim() || !label?.checkVisibility({ opacityProperty: true })) continue;
      const optional = label.closest('.routine, .network-label > span') ?? label;
      if (!label.closest('.log-number') && getComputedStyle(optional).clipPath === 'none')
        count += 1;
    }
    return count;
  });

test('The LCR diagram is built up and focused as the text introduces its parts @desktop', async ({
  page,
}) => {
  const { root: player, diagram } = await openArticle(page, 'built-up-replication', 'lcr');
  const copyQueue = diagram.locator('[data-term="copy queue"]');
  const diskPositions = () =>
    diagram.evaluate((root) =>
      [...root.querySelectorAll('.disk-drive')].map((disk) => {
        const { x, y, height } = disk.getBoundingClientRect();
        return [x, y - root.getBoundingClientRect().y, height];
      }),
    );
  const positions = await diskPositions();

  await test.step('the first screen has at most 15 labels, and no focus', async () => {
    expect(await countLabels(diagram)).toBeLessThanOrEqual(15);
    await expect(diagram).not.toHaveAttribute('data-focus');
  });

  await test.step('a paragraph reveals its layer and takes the focus, and no disk moves', async () => {
    await scrollToReadingLine(paragraphRevealing(page, 'queues'));
    await expect(player).toHaveAttribute('data-withheld', 'transport');
    await expect(diagram).toHaveAttribute('data-focus', /^current log/);
    await scrollToReadingLine(page.locator('.do[data-do="suspend-copy SG1"]'));
    await expect(diagram).toHaveAttribute('data-focus', 'copy queue');
    await expect(copyQueue).toHaveCSS('opacity', '1');
    expect(await diskPositions()).toEqual(positions);
  });

  await test.step('pointing at a name moves the highlighter to its part', async () => {
    await page.locator('[data-now] [data-mention="current log"]').hover();
    await expect(diagram.locator('[data-highlighted]')).toHaveAttribute('data-term', 'current log');
    await page.mouse.move(0, 0);
    await expect(diagram.locator('[data-highlighted]')).toHaveAttribute('data-term', 'copy queue');
  });

  await test.step('scrolling back withholds the layer again', async () => {
    await scrollToReadingLine(paragraphRevealing(page, 'logs'));
    await expect(copyQueue).toHaveCSS('opacity', '0');
    await scrollToReadingLine(paragraphWithCue(page, { state: 'autoplay' }).first());
    await expect(player).toHaveAttribute('data-withheld', /logs shipping/);
  });

  await test.step('a failure reveals no layer that it does not name', async () => {
    await player.locator('[data-start]').first().click();
    await expect(player.locator('[data-ending]')).toBeVisible();
    await expect(page.locator('[data-highlighting]')).toHaveCount(0);
    await expect(diagram.locator('[data-highlighted]')).toHaveCount(0);
    await expect(player).toHaveAttribute('data-withheld', /shipping queues.* transport/);
    await expect(diagram.locator('.log-number:visible')).toHaveCount(0);
    expect(await countLabels(diagram)).toBeLessThanOrEqual(16);
  });

  await test.step('the event log and the steps show everything', async () => {
    await pressTool(player, /^Events/);
    await expect(player).not.toHaveAttribute('data-withheld');
    await page.keyboard.press('Escape');
    await expect(player).toHaveAttribute('data-withheld');
    await player.getByRole('button', { name: 'Why?' }).press('Enter');
    await player.getByRole('button', { name: 'Explain each step' }).click();
    await expect(player).not.toHaveAttribute('data-withheld');
  });

  await test.step('Reset gives the figure back to the text', async () => {
    await player.getByRole('button', { name: 'Reset' }).click();
    await scrollToReadingLine(paragraphRevealing(page, 'risk'));
    await expect(player).toHaveAttribute('data-withheld', 'transport');
    await expect(diagram.locator('.log-number').first()).not.toHaveCSS('display', 'none');
  });
});

test('The SCC diagram opens complete, and is then built up from two servers and an array @desktop', async ({
  page,
}) => {
  const player = await openArticle(page, 'built-up-cluster', 'scc-two-nodes');
  const start = paragraphWithCue(page, { withdrawn: '.' }).first();
  const lock = player.diagram.locator('[data-holds="data"] > .disk-lock');
  const name = player.diagram.locator('.name-tag');
  const parts = [lock, name, player.part('private'), player.part('Q')];
  for (const part of parts) await expect(part).toHaveCSS('opacity', '1');

  await test.step('the first paragraph has few labels, its headline and the start buttons', async () => {
    await scrollToReadingLine(start);
    for (const part of parts) await expect(part).toHaveCSS('opacity', '0');
    expect(await countLabels(player.diagram)).toBeLessThanOrEqual(11);
    await expect(player.sentence).toHaveText('Both nodes share one disk array');
    await expect(player.root.locator('[data-start]').first()).toBeVisible();
  });

  await test.step('a part arrives with its paragraph, and leaves on the way back', async () => {
    await scrollToReadingLine(paragraphRevealing(page, 'name'));
    await expect(name).toHaveCSS('opacity', '1');
    await scrollToReadingLine(paragraphRevealing(page, 'locks'));
    await expect(name).toHaveCSS('opacity', '0');
    await expect(lock).toHaveCSS('opacity', '1');
  });

  await test.step('a paragraph moves the focus but not the time, even after a click on the status', async () => {
    await scrollToReadingLine(paragraphRevealing(page, 'name'));
    const instant = await player.playbackPosition();
    for (const subject of [name, page.locator('[data-highlighting] [data-highlight]')])
      await expect(subject).toHaveCSS('background-color', 'rgb(255, 234, 148)');
    await player.root.getByText('Mail is online').click();
    await page.keyboard.press('Control');
    await scrollToReadingLine(paragraphWithCue(page, { kind: 'focus' }));
    await expect(name).not.toHaveAttribute('data-highlighted');
    await expect(player.part('array')).toHaveAttribute('data-highlighted');
    await player.expectState({ instant });
    for (const colorScheme of ['dark', 'light'] as const) {
      await page.emulateMedia({ colorScheme });
      await expectAccessible(page, `[data-simulation="${player.id}"]`);
    }
  });

  await test.step('a lock keeps its shape, and names its holder only while the text names it', async () => {
    await expect(lock).toHaveCSS('opacity', '1');
    await expect(lock.locator('b')).not.toHaveCSS('clip-path', 'none');
    await scrollToReadingLine(paragraphRevealing(page, 'locks'));
    await expect(lock.locator('b')).toHaveCSS('clip-path', 'none');
  });

  await test.step('a failover that the text shows reveals no hidden layer', async () => {
    await scrollToReadingLine(page.getByText('This paragraph shows a failover'));
    await player.expectState({ owner: 'NODE2' });
    await expect(player.root).toHaveAttribute('data-withheld', /heartbeats networks quorum/);
  });

  await test.step('a hidden part appears when the text fails it', async () => {
    await scrollToReadingLine(page.getByText('This paragraph fails the quorum disk'));
    await expect(player.part('Q')).toHaveCSS('opacity', '1');
    await scrollToReadingLine(paragraphWithCue(page, { kind: 'focus' }));
  });

  await test.step('the reader’s own failover shows every part that it uses', async () => {
    await player.root.locator('[data-start]').first().click();
    await player.expectEnding();
    for (const part of parts) await expect(part).toHaveCSS('opacity', '1');
  });

  await test.step('back at the start, no slot is empty and no withheld part can be failed', async () => {
    const height = (await player.root.boundingBox())?.height;
    await player.root.getByRole('button', { name: 'Reset' }).click();
    await scrollToReadingLine(start);
    await expect(player.diagram.locator('.plain-service')).toBeVisible();
    const array = await player.diagram.locator('.shared-array').boundingBox();
    const bay = await player.diagram.locator('.disk-bay[data-holds="data"]').boundingBox();
    expect(bay?.width).toBeGreaterThan(0.9 * (array?.width ?? 0));
    expect((await player.root.boundingBox())?.height).toBe(height);
    const offer = (action: string) => player.root.locator(`[data-action="${action}"]`);
    await expect(offer('hang NODE1')).toBeVisible();
    for (const action of ['fail Q', 'cut private', 'crash information-store'])
      await expect(offer(action)).toHaveCount(0);
  });

  await test.step('a cut private network reveals neither Q nor Hub Transport', async () => {
    const networks = new PlayerDriver(page, 'scc-heartbeat');
    await scrollToReadingLine(networks.actionLink('cut private'));
    await networks.expectState({ ready: true });
    await networks.actionLink('cut private').press('Enter');
    await networks.expectEnding();
    await expect(networks.part('Q')).toHaveCSS('opacity', '0');
    await expect(networks.diagram.locator('.hub-transport')).toHaveCSS('opacity', '0');
    await scrollToReadingLine(paragraphRevealing(page, 'quorum'));
    await expect(networks.part('Q')).toHaveCSS('opacity', '1');
  });
});

test('A phone withholds layers in the opening diagram, and shows them for a later action @phone', async ({
  page,
}) => {
  const player = await openArticle(page, 'built-up-replication', 'lcr');
  for (const term of ['hub transport', 'copy queue'])
    await expect(player.diagram.locator(`[data-term="${term}"]`)).toHaveCSS('opacity', '0');
  await player.actionLink('suspend-copy SG1').click();
  await expect(player.diagram.locator('[data-term="copy queue"]')).toHaveCSS('opacity', '1');
});

test('A value that a paragraph mentions stays visible at its run’s ending, and under the reader’s control', async ({
  page,
}) => {
  await page.goto(fixture('built-up-replication'));
  const player = new PlayerDriver(page, 'lcr-night');
  const action = player.actionLink('write SG1');
  await scrollToReadingLine(action);
  await expect(action).toHaveRole('button');
  await action.press('Enter');
  await openSheetIfPinned(player.root);
  await player.expectEnding();
  const copyQueue = player.diagram.locator('[data-term="copy queue"]');
  await expect(copyQueue).toHaveCSS('clip-path', 'none');
  await expect(player.diagram.locator('[data-term="copy status"]')).toHaveCSS('clip-path', 'none');
  await expect(await player.openReasons()).toBeVisible();
  await expect(copyQueue).toHaveCSS('clip-path', 'none');
  await expect(copyQueue).toHaveCSS('opacity', '1');
});

test('A layer that the author hides appears only when the reader acts on it @desktop', async ({
  page,
}) => {
  await page.goto(fixture('hidden-layers'));
  const player = new PlayerDriver(page, 'all-faults-scc');
  await scrollToReadingLine(player.actionLink('fail array'));
  await player.expectState({ ready: true });
  await player.actionLink('fail array').press('Enter');
  await player.expectEnding();
  await expect(player.part('Q')).toBeHidden();
  await expect(player.narration).not.toContainText('quorum');
  await player.act('fail Q');
  await expect(player.actions).toBeHidden();
  await expect(player.part('Q')).toBeVisible();
});

test('An opening figure withholds its queue, and a player shows only a title that its author gave @desktop', async ({
  page,
}) => {
  const player = await openArticle(page, 'hidden-layers', 'one-server');
  const action = player.inlineAction('fail E');
  await scrollToReadingLine(action);
  await action.press('Enter');
  await expect(player.diagram.locator('[data-has-queue] .hub-transport')).toHaveCSS('opacity', '0');
  await expect(page.locator('#one-server')).toHaveCSS('visibility', 'hidden', { pseudo: 'before' });
  await expect(player.root).toHaveAccessibleName(/\w/);
  await scrollToReadingLine(page.locator('[data-do="fail array"]').first());
  await expect(page.locator('figure[data-title="Two nodes"]')).toHaveCSS('visibility', 'visible', {
    pseudo: 'before',
  });
});
