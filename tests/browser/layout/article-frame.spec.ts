import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** These articles have a figure or exercises beside all of their text. */
const WITHOUT_OUTLINE = [
  'single-copy-clusters',
  'managing-local-continuous-replication',
  'high-availability-fundamentals',
  'local-continuous-replication',
];
const ARTICLES = [
  'votes',
  'recovering-etcd-patroni-and-redis-sentinel',
  ...WITHOUT_OUTLINE,
  'setting-up-a-single-copy-cluster',
];
const VIEWPORTS = [
  { width: 1440, height: 900 },
  { width: 1100, height: 720 },
  { width: 1920, height: 1080 },
];

/** Scrolls to the closing links by half screens, and returns the offsets at which the text is alone. */
async function screensWithTextAlone(): Promise<number[]> {
  const isBesideText = (element: Element): boolean => {
    const { top, bottom, right } = element.getBoundingClientRect();
    const heightInView = Math.min(bottom, innerHeight) - Math.max(top, 0);
    const isVisible = element.checkVisibility({ visibilityProperty: true });
    return isVisible && heightInView > 100 && right > 0.65 * innerWidth;
  };
  const end = document.querySelector('.article-end');
  const offsets: number[] = [];
  for (let top = 0; (end?.getBoundingClientRect().top ?? 0) > innerHeight; top += innerHeight / 2) {
    scrollTo({ top });
    await new Promise(requestAnimationFrame);
    if (![...document.querySelectorAll('.wide, .outline, .illustration')].some(isBesideText))
      offsets.push(top);
  }
  return offsets;
}

for (const [viewportIndex, viewport] of VIEWPORTS.entries())
  for (const [articleIndex, slug] of ARTICLES.entries()) {
    const deepTag = viewportIndex === 0 && articleIndex < 3 ? '' : '@deep';
    test(`At ${viewport.width} px, ${slug} keeps a figure, outline or exercise beside a steady text column @desktop ${deepTag}`, async ({
      page,
    }) => {
      await page.setViewportSize(viewport);
      await page.goto(`articles/${slug}/`);
      expect(await page.evaluate(screensWithTextAlone)).toEqual([]);

      await test.step('the text column does not move sideways', async () => {
        const edges = await page
          .locator('h1, :is(.prose:not(.ending), .scene-text) > :is(h2, h3, p):visible')
          .evaluateAll((blocks) =>
            blocks.map((block) => Math.round(block.getBoundingClientRect().x)),
          );
        expect(new Set(edges).size).toBe(1);
      });

      await test.step('no command is clipped', async () => {
        const clipped = await page
          .locator('.command pre')
          .evaluateAll((blocks) =>
            blocks
              .filter((block) => block.scrollWidth > block.clientWidth)
              .map((block) => block.textContent),
          );
        expect(clipped).toEqual([]);
      });

      if (WITHOUT_OUTLINE.includes(slug)) return;

      await test.step('the outline marks the current heading', async () => {
        const text = page
          .locator('.text-stretch, .three-columns .prose:not(:has(.sources))')
          .last();
        // Some stretches hold only subsections, which belong to an earlier section.
        const id = await text.evaluate((element) => {
          const sections = [...document.querySelectorAll('.prose h2')];
          const { bottom } = element.getBoundingClientRect();
          const heading = sections.findLast((each) => each.getBoundingClientRect().top < bottom);
          (heading && element.contains(heading) ? heading : element).scrollIntoView();
          return heading?.id;
        });
        const current = page.locator('main .outline [aria-current]').last();
        await expect(current).toHaveAttribute('href', `#${id}`);
        await expect(current).toBeVisible();
      });
    });
  }
