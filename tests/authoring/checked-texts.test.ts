import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkContent } from '#authoring';
import { articleSource, createTempContent } from './support/content.ts';

const [LINKING, LINKED] = ['content/articles/a.mdx', 'content/articles/b.mdx'];

test('after a save, only that article is parsed again, but the links to it are still checked', () => {
  const content = createTempContent({
    [LINKING]: articleSource('See [this](/articles/b/#old).'),
    [LINKED]: articleSource('## Old'),
  });
  const checkedTexts = new Map();
  expect(checkContent(content, checkedTexts)).toEqual([]);
  const unchanged: unknown = checkedTexts.get(LINKING);

  writeFileSync(join(content.root, LINKED), articleSource('## New\n\n<Unknown />'));
  checkedTexts.delete(LINKED);
  const problems = checkContent(content, checkedTexts);
  expect(problems.map(({ file }) => file)).toEqual([LINKING, LINKED]);
  expect(problems).toEqual(checkContent(content));
  expect(checkedTexts.get(LINKING)).toBe(unchanged);
});
