import type { Locator, Page } from '@playwright/test';
import { expectAccessible } from '../../support/accessibility.ts';
import { installClock } from '../../support/clock.ts';
import { PlayerDriver } from '../../support/player.ts';
import { expectUsable } from '../../support/layout.ts';
import { ExpectedRun } from '../../support/expected-run.ts';
import { fixture } from '../../support/fixtures.ts';
import { expect, test } from '../../support/test.ts';

test.use({ reducedMotion: 'reduce', fullFrameRate: true });

const ARTICLE_PATH = fixture('scc-procedure');

async function openSetUp(page: Page, fragment = '#set-up'): Promise<PlayerDriver> {
  await page.goto(`${ARTICLE_PATH}${fragment}`);
  const player = new PlayerDriver(page, 'set-up');
  await player.ready();
  return player;
}

const answer = (page: Page, name: string): Locator => page.getByRole('radio', { name });

/** Expects the element to be in the viewport, with no sticky bar over its top or bottom edge. */
async function expectUncovered(target: Locator): Promise<void> {
  const isUncovered = (element: Element): boolean => {
    const { left, width, top, bottom } = element.getBoundingClientRect();
    return [top + 2, bottom - 2].every((y) =>
      element.contains(document.elementFromPoint(left + width / 2, y)),
    );
  };
  await expect.poll(() => target.evaluate(isUncovered)).toBe(true);
}

/** Checks the first step of the run that has just ended, and returns to its ending. */
async function expectRunStartsWith(player: PlayerDriver, narration: string): Promise<void> {
  await player.explainEachStep();
  await expect(player.narration).toContainText(narration);
  await player.button('Back to the result').press('Enter');
}

/** Completes the five wizard pages as documented, after trying one answer that is rejected. */
async function completeWizard(page: Page): Promise<void> {
  const next = page.getByRole('button', { name: 'Next ›' });
  await answer(page, 'the public network and a heartbeat network').check();
  await answer(page, 'Clients and heartbeats').check();
  await expectUncovered(next);
  await next.click();
  const distanceBetweenOptions = async (): Promise<number> => {
    const first = await answer(page, 'Both nodes').boundingBox();
    const second = await answer(page, 'NODE2 is powered off').boundingBox();
    return Math.round((second?.y ?? 0) - (first?.y ?? 0));
  };
  const distance = await distanceBetweenOptions();
  await answer(page, 'Both nodes').click();
  await expect(
    page.getByText(
      'Microsoft advises against this option, although a real Windows server does not prevent it.',
    ),
  ).toBeVisible();
  expect(await distanceBetweenOptions(), 'the rejection moves no option').toBe(distance);
  await next.click();
  await expectUncovered(page.getByRole('alert').filter({ hasText: 'Select a different option' }));
  await expect(answer(page, 'Both nodes')).toBeFocused();
  await answer(page, 'NODE2 is powered off').check();
  await answer(page, 'a small, dedicated disk').check();
  const errors = page.locator('.set-up .error');
  await expect(errors).toHaveCount(0);
  await test.step('choosing the current answer again dismisses a rejection', async () => {
    await answer(page, 'Both nodes').click();
    await expect(errors).toHaveCount(1);
    await expect(answer(page, 'NODE2 is powered off')).toBeChecked();
    await answer(page, 'NODE2 is powered off').click();
    await expect(errors).toHaveCount(0);
  });
  await next.click();
  await expectUncovered(page.locator('.set-up .logon-bar'));
  await expectUncovered(page.locator('.set-up .diagram-area'));
  await expect(page.locator('.follow-text:visible')).toHaveCount(0);
  await page.getByRole('button', { name: 'Complete the remaining steps' }).click();
  await expect(page.getByText('Setup reports 0 errors and 0 warnings.')).toBeVisible();
}

test('A reader installs a cluster that survives a power-off but fails a planned failover, then finds and fixes the cause', async ({
  page,
}) => {
  const player = await openSetUp(page);
  await completeWizard(page);
  await page.getByRole('button', { name: 'Go live' }).click();
  await player.expectState({ service: 'online', owner: 'NODE1', ready: true });

  const runClusterTest = async (name: string, narration: string): Promise<void> => {
    await player.root.locator('.tests').getByRole('button', { name, exact: true }).press('Enter');
    await expectRunStartsWith(player, narration);
  };
  await runClusterTest('Power off NODE1', 'You power off NODE1');
  await expect(player.root.locator('.results')).toContainText(
    ExpectedRun.of('set-up', 'power-off NODE1').metric('outage'),
  );
  await runClusterTest('Move the mailbox server to NODE2', 'You move EXMBX to NODE2');
  await player.expectState({ service: 'down', owner: 'NODE2' });
  await expect(player.root.locator('.results')).toContainText('until repaired');

  const verdictHeading = player.root.locator('.diagnosis .heading');
  await player.button('Find the cause').press('Enter');
  await expectUncovered(verdictHeading);
  await expectUncovered(player.root.locator('.other-group'));
  await expect(player.root).toContainText('This test failed: “Move the mailbox server to NODE2”.');
  await player.clickUntilVisible(
    player.button(/^Cluster: domain account/),
    player.root.getByText('This step did not cause the failure'),
  );
  await player.clickUntilVisible(
    player.button(/^After Setup/),
    player.root.getByText('leaves the disks in a separate group.'),
  );
  await expectUncovered(verdictHeading);
  await player.clickUntilVisible(
    player.button('Apply the fix'),
    player.root.getByText('Test the cluster again'),
  );
  // After the fix, each click on the primary button repeats one of the failover tests.
  const retestNarrations = [
    'You move EXMBX to NODE2',
    'You disconnect NODE1 from the public network',
    'You move EXMBX to NODE2',
  ];
  for (const narration of retestNarrations) {
    await player.button('Run next test').press('Enter');
    await expectRunStartsWith(player, narration);
    await player.expectState({ service: 'online' });
  }
  await expect(player.root).toContainText('Your cluster passes every test');
  expect(page.url()).toContain('disks:both');
});

test('The player’s result says that a test has failed, and in which way', async ({ page }) => {
  const move = 'Move the mailbox server to NODE2';
  for (const [mistake, name, failure] of [
    ['second:later', 'Power off NODE1', 'down'],
    ['second:later', move, 'refused'],
    ['disks:left', move, 'down'],
    ['disks:left', 'Power off NODE1', null],
    ['disks:E', move, 'slow'],
  ] as const) {
    const player = await openSetUp(page, `#built=${mistake}`);
    await player.root.locator('.tests').getByRole('button', { name, exact: true }).press('Enter');
    await expect(player.root.getByRole('rowheader', { name, exact: true })).toBeVisible();
    const verdict = player.narration.getByRole('alert');
    if (failure) await expect(verdict).toHaveAttribute('data-test-failure', failure);
    await expect(verdict).toHaveCount(failure ? 1 : 0);
    await page.goto('about:blank');
  }
});

test('A shared URL restores the cluster configuration, and an invalid URL shows an error', async ({
  page,
}) => {
  const player = await openSetUp(page, '#built=networks:2,disks:left');
  await player.root
    .getByRole('button', { name: 'Move the mailbox server to NODE2', exact: true })
    .press('Enter');
  await expectRunStartsWith(player, 'You move EXMBX to NODE2');
  await page.goto('about:blank');
  await openSetUp(page, '#built=networks:9');
  await expect(page.getByRole('alert')).toContainText(
    '“9” is not a valid value for the “networks” setting',
  );
  await expect(answer(page, 'the public network and a heartbeat network')).toBeVisible();
});

test('Shared URLs scroll to the exercise at the end of the article', async ({ page }) => {
  for (const fragment of [
    '#built=disks:left',
    '#built=networks:9',
    '#run=set-up@1;at=97200;do=60200:power-off+NODE1',
  ]) {
    await page.goto('about:blank');
    await page.goto(`${ARTICLE_PATH}${fragment}`);
    await expect(page.locator('#set-up .cluster-diagram')).toBeInViewport();
  }
});

test('After a link to the exercise, its first question fits a small laptop @desktop', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto(ARTICLE_PATH);
  await page.locator('.prose p a[href="#exercise"]').click();
  await expectUncovered(page.locator('.set-up .question').first());
  await expectUncovered(page.getByRole('button', { name: 'Next ›' }));
});

test('The setup wizard is accessible while asking a question and after diagnosis @desktop @deep', async ({
  page,
}) => {
  const player = await openSetUp(page);
  await answer(page, 'the public network and a heartbeat network').check();
  await answer(page, 'Clients only').check();
  await expectAccessible(page);
  await page.goto('about:blank');
  await openSetUp(page, '#built=disks:left');
  await player.clickUntilVisible(
    player.root.getByRole('button', { name: 'Move the mailbox server to NODE2', exact: true }),
    player.ending,
  );
  await expect(player.root).toContainText('Which installation step caused the problem?');
  await expectAccessible(page);
  await player.clickUntilVisible(
    player.button(/^After Setup/),
    player.root.getByText('Cause: a required step was skipped after Setup'),
  );
  // axe cannot find the background of a label that has scrolled out of the stage.
  await player.diagram.scrollIntoViewIfNeeded();
  await expectAccessible(page);
});

for (const width of [320, 390, 1440]) {
  const deviceTag = width < 768 ? '@phone' : '@desktop';
  const deepTag = width === 320 ? '' : '@deep';
  test(`At ${width} px every page of the setup wizard is usable ${deviceTag} ${deepTag}`, async ({
    page,
  }, { project }) => {
    await page.setViewportSize({ width, height: 900 });
    await openSetUp(page);
    const next = page.getByRole('button', { name: 'Next ›' });
    await page.getByRole('button', { name: 'Complete the remaining steps' }).click();
    const back = page.getByRole('button', { name: '‹ Back' });
    while (await back.isEnabled()) {
      await expectUsable(page, project);
      await back.press('Enter');
    }
    await expect(next).toBeVisible();
    // Going back restores the diagram to its earlier state.
    await expect(page.getByRole('img', { name: /^Set up so far/ }).first()).toHaveAccessibleName(
      'Set up so far: two Windows servers.',
    );
  });
}

test('Each of several quick clicks on Back goes back one wizard page @phone', async ({ page }) => {
  await installClock(page);
  await openSetUp(page);
  await page.getByRole('button', { name: 'Complete the remaining steps' }).press('Enter');
  for (const index of [4, 3, 2, 1, 0]) {
    await page.getByRole('button', { name: '‹ Back' }).click();
    await expect(page.locator('.set-up-steps li').nth(index)).toHaveAttribute('aria-current');
    // This is just too long for a double click.
    await page.clock.fastForward(500);
  }
});

test('The next wizard page is in place before it is painted', async ({ page }) => {
  await openSetUp(page);
  await answer(page, 'the public network and a heartbeat network').check();
  await answer(page, 'Clients and heartbeats').check();
  const next = page.getByRole('button', { name: 'Next ›' });
  const scrollBeforePaint = await next.evaluate(async (button: HTMLElement) => {
    button.scrollIntoView();
    // A click inside an animation frame is painted before any timer can run.
    requestAnimationFrame(() => button.click());
    await new Promise(requestAnimationFrame);
    return scrollY;
  });
  await expect(page.locator('.set-up-page .heading')).toBeFocused();
  expect(await page.evaluate(() => scrollY)).toBe(scrollBeforePaint);
});

test('A diagnosis leaves the status uncovered, and one set of test buttons @desktop', async ({
  page,
}) => {
  const player = await openSetUp(page, '#built=second:later');
  await expect(player.button('Power off NODE1').and(page.locator(':not([data-plug])'))).toHaveCount(
    1,
  );
  await player.button('Run next test').press('Enter');
  await expectRunStartsWith(player, 'You power off NODE1');
  await player.button('Find the cause').press('Enter');
  await player.button(/^Passive node/).press('Enter');
  await expect(player.button('Apply the fix').last()).toBeVisible();
  await expect(page.locator('.follow-text')).toBeHidden();
  await expect(player.root.locator('.start-choices')).toBeHidden();
});

test('Each block of commands is copied separately, once its step is valid @desktop', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const player = await openSetUp(page);
  await player.button('Complete the remaining steps').click();
  await player.button('‹ Back').click();
  await player.button('‹ Back').click();
  await page.getByText('Equivalent commands').click();
  const copy = page.getByRole('group', { name: 'Command Prompt:' }).last().getByRole('button');
  const name = page.getByRole('textbox', { name: 'Network name' });
  await name.fill('NODE1');
  await expect(copy).toBeDisabled();
  await name.fill('MAIL');
  await copy.press('Enter');
  await expect
    .poll(() => page.evaluate(() => navigator.clipboard.readText()))
    .toMatch(/^Setup\.com \/NewCms \/CMSName:MAIL .*MAIL$/);
});
