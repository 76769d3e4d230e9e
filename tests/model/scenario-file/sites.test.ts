import { expect, test } from 'vitest';
import { planOf } from '#model';
import { checkScenario } from '#model/schema';
import { largeFile, problemsWith, validFile, withValue } from './support.ts';

const firstSite = { id: 'here', parts: ['NODE1'] };
const sites = [firstSite, { id: 'there', parts: ['NODE2'] }];

test('the site link exists only in a scenario with two sites', () => {
  const { scenario, problems } = checkScenario('x', withValue(validFile(), 'sites', sites));
  expect(problems).toEqual([]);
  expect(scenario && planOf(scenario).parts['link']?.kind).toBe('link');
  const withoutSites = checkScenario('x', validFile()).scenario;
  expect(withoutSites && planOf(withoutSites).parts['link']).toBeUndefined();
});

test.each([
  [
    'a single site',
    [firstSite],
    'sites: expected 2 sites but found 1; add a second site or remove "sites"',
  ],
  [
    'an unknown node',
    [firstSite, { id: 'there', parts: ['NODE2', 'NODE3'] }],
    'sites.1.parts.1: there is no node or witness "NODE3"; did you mean "NODE1"? (valid values: NODE1, The other)',
  ],
  [
    'a node in both sites',
    [firstSite, { id: 'there', parts: ['NODE2', 'NODE1'] }],
    'sites.1.parts.1: NODE1 is already in another site; list it in only one site',
  ],
])('rejects %s', (_, invalidSites, message) => {
  expect(problemsWith('sites', invalidSites)).toContain(message);
});

test('a node that is in neither site is reported', () => {
  expect(problemsWith('sites', sites, largeFile())).toEqual([
    'sites: every node must be in a site; add NODE3 to the "parts" list of one of the sites',
  ]);
});

test('the ID "link" is reserved in a scenario with sites', () => {
  const file = withValue(validFile(), 'networks.0.id', 'Link');
  expect(problemsWith('title', 'x', file)).toEqual([]);
  expect(problemsWith('sites', sites, file)).toEqual([
    'networks.0.id: the ID "Link" is already used by the link between the sites; choose another ID (IDs must be unique in the scenario and are not case-sensitive)',
  ]);
});
