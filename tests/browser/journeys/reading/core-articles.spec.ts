// Each article of the core series recovers from a fault, by a failover or by activating a copy.
import { paragraphWithAction } from '../../support/paragraphs.ts';
import { PlayerDriver } from '../../support/player.ts';
import { expect, test } from '../../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const recoveries = [
  ['high-availability-fundamentals', 'all-faults-scc', 'power-off NODE1', 'NODE2', 'automatic'],
  ['local-continuous-replication', 'lcr-disks', 'fail L', 'SERVER1', 'manual'],
  ['single-copy-clusters', 'scc-storage', 'cut NODE1.path-1', 'NODE2', 'automatic'],
  ['cluster-continuous-replication', 'ccr', 'power-off NODE1', 'NODE2', 'automatic'],
  ['standby-continuous-replication', 'scr-site-lost', 'power-off SERVER1', 'STANDBY', 'manual'],
] as const;

for (const [article, simulation, action, owner, recovery] of recoveries) {
  test(`In ${article}, "${action}" causes an outage that ends on ${owner} @desktop @quick @content`, async ({
    page,
  }) => {
    await page.goto(`articles/${article}/#${simulation}`);
    const player = new PlayerDriver(page, simulation);
    await player.ready();
    await paragraphWithAction(page, simulation, action)
      .locator(`[data-do="${action}"]`)
      .first()
      .click();
    await player.explainEachStep();
    await expect(player.root).toHaveAttribute('data-service', 'down');
    await player.slider.press('End');
    if (recovery === 'manual') await player.button(/^Activate/).press('Enter');
    await player.expectState({ service: 'online', owner });
  });
}
