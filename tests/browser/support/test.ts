import { expect, test as base } from '@playwright/test';
import { CONTENT_TAG, OWN_CONTENT_ADVICE } from '../../support/supplied-content.ts';
import { CUE_ENGINE } from './cues.ts';
import { limitFrameRate } from './frame-rate.ts';

// Playwright records a stack trace for every call, and passes each frame through a source map. Node
// runs these files without moving any code, so its own, much faster traces are already correct.
Reflect.deleteProperty(Error, 'prepareStackTrace');
Error.stackTraceLimit = 20;

interface Options {
  /** Patterns for the browser errors that a test expects, such as a 404. Any other error fails it. */
  expectedErrors: readonly RegExp[];
  /** Set this if a test animates nothing, and would only wait for the slower frames. */
  fullFrameRate: boolean;
}

interface ErrorWatchFixture {
  watch: void;
}

/**
 * Extends Playwright's `test` to fail on a console error, an uncaught exception, a failed request
 * or a request to another site.
 */
export const test = base.extend<Options & ErrorWatchFixture, { cueSelector: void }>({
  cueSelector: [
    async ({ playwright }, use) => use(await playwright.selectors.register('cue', CUE_ENGINE)),
    { scope: 'worker', auto: true },
  ],
  expectedErrors: [[], { option: true }],
  fullFrameRate: [false, { option: true }],
  // Without its article, a test of the supplied content would only wait for its timeout.
  page: async ({ page }, use, { tags }) => {
    const goto = page.goto.bind(page);
    if (tags.includes(`@${CONTENT_TAG}`))
      page.goto = async (url, options) => {
        const response = await goto(url, options);
        if (response?.status() === 404) throw new Error(`${url} is missing. ${OWN_CONTENT_ADVICE}`);
        return response;
      };
    await use(page);
  },
  watch: [
    async ({ context, baseURL, expectedErrors, fullFrameRate }, use) => {
      if (!fullFrameRate) await limitFrameRate(context);
      const errors: string[] = [];
      context.on('console', (message) => {
        if (message.type() !== 'error') return;
        errors.push(`console: ${message.text()} ${message.location().url}`);
      });
      context.on('weberror', (thrown) => errors.push(`exception: ${String(thrown.error())}`));
      context.on('request', (request) => {
        const url = request.url();
        const onSite = url.startsWith(baseURL ?? '') || /^(data|blob|about):/.test(url);
        if (!onSite) errors.push(`request off the site: ${url}`);
      });
      context.on('requestfailed', (request) => {
        // Navigating away aborts a page's pending requests, which is not a failure.
        const reason = request.failure()?.errorText ?? '';
        if (reason !== 'net::ERR_ABORTED') errors.push(`failed: ${request.url()} ${reason}`);
      });
      await use();
      const unexpected = errors.filter(
        (error) => !expectedErrors.some((allowed) => allowed.test(error)),
      );
      expect(unexpected, 'unexpected browser errors').toEqual([]);
    },
    { auto: true },
  ],
});

export { expect };
