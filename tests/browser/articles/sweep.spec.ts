// Checks what holds for any article, whatever it says. Behaviour is tested on the fixture site.
import { PUBLISHED_ARTICLES } from '../support/articles.ts';
import { expect, test } from '../support/test.ts';
import { PINNED_PHONE } from '../support/windows.ts';
import { openWithChecks } from './open-with-checks.ts';

test.use({ reducedMotion: 'reduce', fullFrameRate: true });

const LARGE_SCREEN = { width: 1920, height: 1080 };
const TALL_PHONE = { width: 360, height: 740 };
const TABLET = { width: 820, height: 1100 };

/** A visit reads the article in one window, and presses its actions in another. */
const VISITS = [
  { tags: '@desktop', read: { width: 1440, height: 900 }, press: { width: 1024, height: 600 } },
  { tags: '@phone', read: PINNED_PHONE, press: PINNED_PHONE },
  { tags: '@desktop @deep', read: LARGE_SCREEN, press: LARGE_SCREEN },
  { tags: '@phone @deep', read: TALL_PHONE, press: PINNED_PHONE },
  { tags: '@phone @deep', read: TABLET, press: TABLET },
];

for (const { slug } of PUBLISHED_ARTICLES)
  for (const { tags, read, press } of VISITS)
    test(`${slug} can be read at ${read.width}×${read.height}, and its actions work at ${press.width}×${press.height} ${tags}`, async ({
      page,
    }) => {
      await page.setViewportSize(read);
      await openWithChecks(page, `articles/${slug}/`);
      const problems = await page.evaluate(() => window.sweep.readArticle());
      await page.setViewportSize(press);
      problems.push(...(await page.evaluate(() => window.sweep.pressActions())));
      expect(problems, `problems in the article "${slug}"`).toEqual([]);
    });
