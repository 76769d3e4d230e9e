import { expect, test } from 'vitest';
import { checkContent, withoutWarnings } from '#authoring';
import { articleSource, createTempContent } from './support/content.ts';

test.each([
  ['/playground/', []],
  ['/series/deleted/', [{ line: 4, missingPage: '/series/deleted/' }]],
])('a series whose next step is %s has the problems %j', (url, expected) => {
  const content = createTempContent({
    'content/articles/a.mdx': articleSource(),
    'content/series/one.yaml': `title: One
description: A series.
parts: [{ title: First, description: A part., picture: quorum }]
next: { title: Next, description: A step., url: ${url} }
`,
  });
  expect(withoutWarnings(checkContent(content))).toMatchObject(expected);
});
