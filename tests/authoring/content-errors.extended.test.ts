import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { authoringIntegration, checkContent, formatProblem, groupByMissingPage } from '#authoring';
import { articleSource, createTempContent } from './support/content.ts';
import { invalidContent } from './support/invalid-content.ts';

test('checkContent reports all errors at once, each with its location and a suggested fix', async () => {
  const report = checkContent(invalidContent).map(formatProblem).join('\n');
  await expect(`${report}\n`).toMatchFileSnapshot('golden/mistakes.txt');
});

type Setup = NonNullable<ReturnType<typeof authoringIntegration>['hooks']['astro:config:setup']>;

/** Runs the integration's hooks for a build, and returns the warnings. */
function runBuildHooks(integration: ReturnType<typeof authoringIntegration>): string[] {
  const warnings: string[] = [];
  const options = {
    command: 'build',
    config: { markdown: {} },
    dir: pathToFileURL('public'),
    updateConfig: () => ({}),
    addWatchFile: () => undefined,
    logger: { warn: (message: string) => warnings.push(message) },
  };
  void integration.hooks['astro:config:setup']?.(options as unknown as Parameters<Setup>[0]);
  void integration.hooks['astro:config:done']?.(options as never);
  expect(warnings).toEqual([]);
  void integration.hooks['astro:build:done']?.(options as never);
  return warnings;
}

test('invalid content fails the build with all error messages', () => {
  const start = () => runBuildHooks(authoringIntegration(invalidContent));
  const errors = checkContent(invalidContent).filter(({ isWarning }) => !isWarning);
  const messages = groupByMissingPage(errors).map(formatProblem).join('\n');
  expect(messages).toContain('there is no scenario "sonud"; did you mean "sound"?');
  expect(start).toThrow(messages);
});

test('the site content passes the build check without warnings', { tags: 'content' }, () => {
  expect(runBuildHooks(authoringIntegration())).toEqual([]);
});

test('a build prints its warnings at the end', () => {
  const content = createTempContent({
    'content/articles/a.md': articleSource('![Rack](https://a.example/rack.png)'),
  });
  expect(runBuildHooks(authoringIntegration(content))).toEqual([
    expect.stringContaining('a.md:8:1'),
  ]);
});
