import { expect, test } from 'vitest';
import { splitInlineMarkdown } from '#components/extras/log-analyzer/symptom-text.ts';

test('a link keeps the brackets in its URL, but not the brackets around it', () => {
  const link = '[Eseutil](https://example.com/aa997195(v=exchg.80))';
  expect(splitInlineMarkdown(`Run \`a\` (see ${link}).`)).toEqual([
    'Run ',
    '`a`',
    ' (see ',
    link,
    ').',
  ]);
});
