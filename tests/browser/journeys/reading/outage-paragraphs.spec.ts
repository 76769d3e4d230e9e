import { paragraphWithAction } from '../../support/paragraphs.ts';
import { scrollToReadingLine } from '../../support/scrolling.ts';
import { expect, test } from '../../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

for (const [slug, simulation, action] of [
  ['votes', 'three-nodes', 'hang NODE1'],
  ['why-did-my-availability-group-fail-over', 'ag-no-witness', 'power-off SQL1'],
  ['inside-a-single-copy-cluster', 'scc-split', 'cut private'],
] as const)
  test(`In ${slug}, the paragraph that names a fault shows its outage @desktop`, async ({
    page,
  }) => {
    await page.goto(`articles/${slug}/`);
    await scrollToReadingLine(paragraphWithAction(page, simulation, action).last());
    await expect(page.locator(`[data-simulation="${simulation}"]`)).toHaveAttribute(
      'data-service',
      'down',
    );
  });
