import { expectParts, openCase } from '../../figures/open-case.ts';
import { PlayerDriver } from '../../support/player.ts';
import { expect, test } from '../../support/test.ts';
import { pressTool } from '../../support/tools.ts';

test.use({ reducedMotion: 'reduce', fullFrameRate: true });

const REFUSAL = '[data-request="quorum-reserve-refused"]';

test('A reader moves through both runs of the sequence, resets it and plays it @desktop', async ({
  page,
}) => {
  const figure = await openCase(page, 'sequence');
  const slider = figure.getByRole('slider');
  for (const [key, reached] of Object.entries({ End: 'true', Home: 'false' })) {
    await slider.press(key);
    await expectParts(figure, { [REFUSAL]: { reached } });
  }
  const secondRun = figure.getByRole('group', { name: 'Run' }).getByRole('button').last();
  await secondRun.click();
  await expect(secondRun).toHaveAttribute('aria-pressed', 'true');
  // In this run, NODE2 has the group until it loses the arbitration.
  await slider.press('Home');
  await new PlayerDriver(page, 'sequence').expectState({ owner: 'NODE2', playing: false });

  await pressTool(figure, 'Reset');
  await expectParts(figure, { '.panel-prompt .headline:visible': 1, '[data-start]': 0 });
  await figure.locator('.play').press('Enter');
  await expectParts(figure, { [REFUSAL]: { reached: 'true' } });
});

test('On a small phone, each label of the sequence fits its span @phone', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 600 });
  const figure = await openCase(page, 'sequence');
  for (const run of await figure.getByRole('group', { name: 'Run' }).getByRole('button').all()) {
    await run.press('Enter');
    await figure.getByRole('slider').press('End');
    const overflowing = await figure.locator('.span-label:visible').evaluateAll((labels) =>
      labels.flatMap((label) => {
        const range = document.createRange();
        range.selectNodeContents(label);
        const [text, span] = [range.getBoundingClientRect(), label.getBoundingClientRect()];
        const excess = Math.max(text.width - span.width, text.height - span.height);
        return excess > 2 ? `${label.textContent} by ${excess} px` : [];
      }),
    );
    expect(overflowing).toEqual([]);
  }
});

test('With a shorter wait, NODE2 takes the quorum disk from a running NODE1 @desktop', async ({
  page,
}) => {
  const figure = await openCase(page, 'contest');
  const expectOutcomes = (outcome: string) =>
    expectParts(figure, { '[data-outcome]': { outcome } });
  const wait = page.getByRole('combobox', { name: /bus reset/ });
  const slider = figure.getByRole('slider');
  const undo = page.getByRole('button', { name: 'Undo', exact: true });

  await test.step('the dropdown uses its own paragraph’s run, and moves the slider', async () => {
    await new PlayerDriver(page, 'contest').actionLink('power-off NODE1').click();
    await expect(figure).toHaveAttribute('data-owner', 'NODE2');
    await wait.focus();
    await wait.selectOption('1000');
    await expectOutcomes('stolen taken');
    await expect(slider).toHaveValue('1000');
    await undo.click();
    await expectOutcomes('kept taken');
  });

  await test.step('the slider moves the dropdown, and one sentence gives the result', async () => {
    await slider.press('Home');
    for (let step = 0; step < 6; step += 1) await slider.press('ArrowRight');
    await expectOutcomes('lucky taken');
    await expect(wait).toHaveValue('2200');
    const sentence = figure.locator('.panel-message');
    await expect(figure.getByRole('status')).toHaveText((await sentence.innerText()).trim());
    await undo.press('Enter');
    await expect(slider).toHaveValue('7000');
  });

  await test.step('a run without a contest has lanes', async () => {
    await pressTool(figure, 'Reset');
    await new PlayerDriver(page, 'contest').act('power-off NODE2');
    await expectParts(figure, { '[data-lane]': 3, '.contest-view': 0 });
  });
});

test('The dependency graph plays its first failure, and one from the text @desktop', async ({
  page,
}) => {
  const figure = await openCase(page, 'dependencies');
  const player = new PlayerDriver(page, 'dependencies');
  await player.expectState({ owner: 'NODE1' });
  await figure.locator('.play').click();
  await player.expectState({ owner: 'NODE2' });
  await player.actionLink('crash information-store').click();
  await player.expectEnding();
  await player.expectState({ owner: 'NODE1', service: 'online' });
});
