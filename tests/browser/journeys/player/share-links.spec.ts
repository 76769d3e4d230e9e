import { ExpectedRun } from '../../support/expected-run.ts';
import { fixture } from '../../support/fixtures.ts';
import { loadPlayer, PLAYER_PATH, PlayerDriver } from '../../support/player.ts';
import { playQuizRun } from '../../support/quiz.ts';
import { expect, test } from '../../support/test.ts';
import { WITH_PANEL } from '../../support/windows.ts';

test.use({ ...WITH_PANEL, contextOptions: { reducedMotion: 'reduce' } });

test('Back and a share link restore the same run at the same playback position', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const player = await loadPlayer(page);
  await playQuizRun(player.actionLink('power-off NODE1'));
  await player.explainEachStep();
  await player.step();
  const instant = await player.playbackPosition();
  const narration = await player.sentence.textContent();
  await player.leaveSheet();
  await page.getByRole('contentinfo').getByRole('link').first().click();
  await page.waitForURL((url) => !url.pathname.endsWith(PLAYER_PATH));
  await page.goBack();
  await player.ready();
  await player.expectState({ instant, service: 'down' });

  await (await player.tool('Share')).press('Enter');
  const copiedLink = (): Promise<string> => page.evaluate(() => navigator.clipboard.readText());
  await expect.poll(copiedLink).toMatch(/#run=/);
  const { hash, href } = new URL(await copiedLink());
  await expect(page).toHaveURL(href);

  await page.goto('about:blank');
  await page.goto(PLAYER_PATH + hash);
  await player.expectState({ ready: true, instant, service: 'down' });
  await expect(player.sentence).toHaveText(narration ?? '');
  await expect(player.narration).toBeInViewport();
});

test('A link to an older scenario version warns that the simulation has changed', async ({
  page,
}) => {
  const run = 'scc-heartbeat@1;at=97200;do=60200:cut+private';
  await page.goto(`embed/scc-heartbeat/#run=${run}`);
  const { narration } = new PlayerDriver(page, 'scc-heartbeat');
  await expect(narration).toContainText('This simulation has changed since the link was created');
});

/** Links that the Share button of release 0.18.0 copied, with the owner that each shows. */
const RELEASED_LINKS = {
  [`${PLAYER_PATH}#run=scc-two-nodes@1;at=120411;do=60201:power-off+NODE1`]: 'NODE2',
  'embed/ccr/#run=ccr@2;at=353986;do=308001:power-off+NODE1': 'NODE2',
  'playground/#cluster=ag-SRV+01,SRV+02-SRV+DR.async.novote-first;windows=2016;SameSubnetThreshold=20;run=cluster@1;at=96201;do=60201:power-off+SRV-01':
    'SRV-02',
};

for (const [link, owner] of Object.entries(RELEASED_LINKS))
  test(`A link from an earlier release opens its run in ${link.split('#')[0]}`, async ({
    page,
  }) => {
    const instant = Number(/;at=(\d+)/.exec(link)?.[1]);
    await (await loadPlayer(page, link)).expectState({ instant, service: 'online', owner });
  });

test('A symptom on the troubleshooting page has a simulation that reproduces it', async ({
  page,
}) => {
  await page.goto('symptoms/#cluster-service-stopped');
  await page.locator('.example-player').scrollIntoViewIfNeeded();
  const player = new PlayerDriver(page, 'cluster-service-stopped');
  await player.expectState({ ready: true });
  await expect(player.moments.first()).toContainText('link');
  const { end } = ExpectedRun.of('two-sites', 'cut link');
  await player.slider.press('End');
  expect(Math.abs((await player.playbackPosition()) - end)).toBeLessThan(2_000);
  await player.openEvents();
  await expect(player.log).toContainText('The cluster service stops on');
});

test('Old links to a simulation redirect to the article that now contains it @deep', async ({
  page,
}) => {
  const run = 'scc-storage@3;at=90000;do=60200:fail+array';
  for (const link of [`run=${run}`, `scc-storage=${run}`, encodeURIComponent(`run=${run}`)]) {
    await page.goto('about:blank');
    await page.goto(`${fixture('reference-sections')}#${link}`);
    await expect(page).toHaveURL(/several-players\/#/);
    await new PlayerDriver(page, 'scc-storage').expectState({ ready: true, instant: 90_000 });
  }
});
