import { expect, test } from 'vitest';
import { splitAtPlaceholders, readProductComparison } from '#authoring';
import { parseLog } from '#log-analyzer';
import cases from './log-cases-2.json' with { type: 'json' };
import { analyze } from './support/analyze.ts';

const WINDOWS_PRODUCTS = ['windows-cluster', 'sql-server-availability-group', 'exchange-dag'];
const messages = readProductComparison().products.flatMap(({ slug, logMessages }) =>
  logMessages.flatMap(({ message, displayOnly }) => (displayOnly ? [] : [{ slug, message }])),
);
const patterns = messages.map(({ message }) => splitAtPlaceholders(message));
const analyzeText = (text: string) => analyze([parseLog(text, patterns)]);

test(
  'each product message is recognised, and only Windows products get a Windows diagnosis',
  { tags: 'content' },
  () => {
    for (const [index, { slug, message }] of messages.entries()) {
      const line = `2026-12-14 03:12:00 1135 warning ${message.replaceAll(/<[^>]+>/g, '1177')}`;
      const { productMessages, slugs, eventIds } = analyzeText(
        `${line}\n\nThe cluster logged 1069.`,
      );
      expect(productMessages, message).toContain(index);
      expect(WINDOWS_PRODUCTS.includes(slug) ? [] : [...slugs, ...eventIds], message).toEqual([]);
    }
  },
);

test('healthy and unrelated logs contain no product message', () => {
  const texts = [...Object.values(cases.withoutCause), 'The job cannot run anywhere.'];
  const matched = texts.filter((text) => analyzeText(text).productMessages.length > 0);
  expect(matched).toEqual([]);
});

test.each([
  'Lost connection to node 2 in the cluster',
  'cluster node disconnected: quorum was lost',
])(
  'a phrase that Windows also uses is not diagnosed in an unknown product’s log: %s',
  (message) => {
    expect(analyzeText(`2026-12-14 03:12:00,113 WARN ${message}`).eventIds).toEqual([]);
  },
);
