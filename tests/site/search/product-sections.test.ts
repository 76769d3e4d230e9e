import { expect, test } from 'vitest';
import { prepareSearchIndex, search, type IndexedPage } from '#search';

const productPage = (name: string, alias: string): IndexedPage => ({
  address: `products/${name}/`,
  title: name,
  productNames: [name, alias],
  sections: [
    ['', '', 'A product.'],
    ['quorum', 'Quorum', `A majority of nodes. The setting is ${name.at(0)}_votes.`],
    ...['Fencing', 'Maintenance', 'Status', 'Switchover'].map(
      (heading) => [heading.toLowerCase(), heading, 'About nodes.'] as const,
    ),
  ],
});

const searchIndex = prepareSearchIndex({
  pages: [
    { address: 'articles/votes/', title: 'Votes', sections: [['', '', 'How quorum works.']] },
    productPage('proxmox', 'PVE'),
    productPage('etcd', 'k8s'),
    productPage('galera', 'PXC'),
    productPage('keepalived', 'virtual IP'),
  ],
});
const addressesFor = (query: string): string[] =>
  search(searchIndex, query).results.map(({ address }) => address);

test('a heading that every product has does not match unless the query names a product', () => {
  expect(addressesFor('quorum')).toEqual(['articles/votes/']);
});

test.each(['proxmox quorum', 'quorum PVE', 'proxmx quorum'])(
  '“%s” finds that section of the named product only',
  (query) => {
    expect(addressesFor(query)).toEqual(['products/proxmox/#quorum']);
  },
);

test('a multi-word product name selects its sections only if the query has all of its words', () => {
  expect(addressesFor('virtual IP nodes')).toHaveLength(2);
  expect(addressesFor('virtual nodes')).toEqual(['products/keepalived/']);
});

test('a product name alone finds its page first', () => {
  expect(addressesFor('k8s')[0]).toBe('products/etcd/');
});

test('a query finds at most two sections of the product that it names', () => {
  expect(addressesFor('k8s nodes')).toHaveLength(2);
});

test('a setting that only one product has is found without the product name', () => {
  expect(addressesFor('g_votes')).toEqual(['products/galera/#quorum']);
});
