// The fixture site has short articles that exist only for tests, so no edit of content/ changes it.
import { join } from 'node:path';

export const FIXTURE_SITE_FOLDER = join(import.meta.dirname, '../fixtures/dist');

/** The folder under which the test server offers the fixture site, beside the project's own. */
export const FIXTURE_SITE_PATH = 'fixtures/';

/** Returns the URL of `tests/browser/fixtures/content/articles/SLUG.mdx`. */
export const fixture = (slug: string): string => `${FIXTURE_SITE_PATH}articles/${slug}/`;
