// Checks that searches about the compared products find the right section of the built site.
/** @module-tag content */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { prepareSearchIndex, search } from '#search';
import { dist } from '../support/dist.ts';
import { PRODUCT_QUESTIONS } from '../support/product-questions.ts';

const searchIndex = prepareSearchIndex(JSON.parse(readFileSync(join(dist, 'search.json'), 'utf8')));
const addressesFor = (query: string): string[] =>
  search(searchIndex, query).results.map(({ address }) => address);

test.each([...PRODUCT_QUESTIONS, ['safe_to_bootstrap', 'galera/#quorum-loss'] as const])(
  '“%s” finds %s in the top three results',
  (query, section) => {
    expect(addressesFor(query).slice(0, 3)).toContain(`products/${section}`);
  },
);

test.each([
  ['PVE', 'proxmox'],
  ['CSV', 'windows-cluster'],
  ['S2D', 'windows-cluster'],
  ['FCI', 'windows-cluster'],
  ['VIP', 'keepalived'],
  ['postgres', 'patroni'],
  ['k8s', 'etcd'],
])('“%s” finds the page of %s first', (name, slug) => {
  expect(addressesFor(name)[0]).toBe(`products/${slug}/`);
});

test.each(['quorum', 'fencing', 'data loss', 'maintenance'])(
  '“%s” finds the overview instead of the same heading on every product page',
  (query) => {
    const found = addressesFor(query);
    expect(found).toContainEqual(expect.stringMatching(/^products\/#/));
    expect(found.filter((address) => /^products\/.+\/#/.test(address))).toEqual([]);
  },
);
