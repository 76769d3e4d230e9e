import { expect, test } from 'vitest';
import { tableToMarkdown } from '#widgets/widget.ts';

test('backslashes and pipes in a table cell are escaped', () => {
  const table = { headings: ['Path', 'Count'], rows: [[String.raw`\\FILES1 | C:`, 2]] };
  expect(tableToMarkdown(table).split('\n').at(-1)).toBe(String.raw`| \\\\FILES1 \| C: | 2 |`);
});
