// A node brings only the address of its own subnet online (SQL Server multi-subnet clustering).
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { checkContent, loadScenario, runTimedActions, withoutWarnings } from '#authoring';
import { planOf } from '#model';
import { brokenInvariants, endingAt } from '#presentation';
import { twoSubnetScenario } from '../model/support/cluster-variants.ts';
import { createTempContent } from './support/content.ts';

interface Variant {
  readonly subnets?: readonly [string, string];
  readonly a?: string;
  readonly b?: string;
  readonly keys?: string;
}

const contentOf = ({ subnets = ['east', 'west'], a = '', b = '', keys = '' }: Variant) =>
  createTempContent({
    'content/scenarios/two.yaml': `title: Two subnets
version: 1
extends: ag-two-replicas
quorum: node-and-file-share-majority
witness: { id: share, network: public }
nodes: [{ id: SQL1, subnet: ${subnets[0]} }, { id: SQL2, subnet: ${subnets[1]} }]
groups:
  - id: AG1
    resources:
      - { id: ip-address, ${a} }
      - { id: other, type: ip-address, network: public, address: 10.2.0.50, ${b} }
      - { id: listener, depends-on-any: [other, ip-address] }
try: [{ id: a, label: Fail, do: [0s power-off SQL1] }]
${keys}`,
  });

const LISTED = { a: 'possible-owners: [SQL1]', b: 'possible-owners: [SQL2]' };
const SITES =
  'sites: [{ id: hq, name: Leeds, parts: [SQL1] }, { id: dr, name: York, parts: [SQL2] }]';

function addressOwnersOf(variant: Variant): unknown {
  const [group] = loadScenario('two', contentOf(variant)).groups;
  return group?.resources.flatMap(({ type, possibleOwners }) =>
    type === 'ip-address' ? [possibleOwners.join()] : [],
  );
}

test.each<[string, Variant]>([
  ['its list', LISTED],
  ['the name of a subnet', { a: 'name: East address', b: 'name: West address' }],
  ['the name of a site', { a: 'name: Leeds IP', b: 'name: York IP', keys: SITES }],
  ['the number of a subnet', { subnets: ['10.0.0.0', '10.2.0.0'] }],
  ['the only subnet left', { b: LISTED.b }],
])('an address gets its nodes from %s', (_, variant) => {
  expect(addressOwnersOf(variant)).toEqual(['SQL1', 'SQL2']);
  expect(checkContent(contentOf(variant))).toEqual([]);
});

test('the manual’s example is valid, with and without its possible owners', () => {
  const manual = readFileSync(new URL('../../docs/writing/scenarios.md', import.meta.url), 'utf8');
  const keys = /address in each subnet.*?```yaml\n(.*?)```/s.exec(manual)?.[1] ?? '';
  for (const text of [keys, keys.replaceAll(/,\s+possible-owners: \[\w+\]/g, '')]) {
    const content = createTempContent({
      'content/scenarios/two.yaml': `title: Two\nversion: 1\nextends: ag-two-replicas\n${text}`,
    });
    expect(planOf(loadScenario('two', content)).resources).toMatchObject({
      'ip-address': { possibleOwners: ['SQL1'] },
      'ip-west': { possibleOwners: ['SQL2'] },
    });
  }
});

test('every node can host both addresses of a single subnet', () => {
  expect(addressOwnersOf({ subnets: ['east', 'east'] })).toEqual(['SQL1,SQL2', 'SQL1,SQL2']);
});

test.each<[string, Variant]>([
  ['nothing says which subnet has which address', {}],
  ['the initial owner has no address', { a: LISTED.b, b: LISTED.b }],
])('the build stops if %s', (_, variant) => {
  const problems = withoutWarnings(checkContent(contentOf(variant)));
  expect(problems).toMatchObject([{ line: 10 }, { line: 11 }]);
});

const failback = ['0s set GROUP.PreferredOwners FIRST', '0s set GROUP.AutoFailbackType allow'];

test.each([
  [['0s fail share'], 0],
  [['0s power-off FIRST'], 1],
  [['0s cut FIRST.public'], 1],
  [['0s move GROUP SECOND'], 1],
  [[...failback, '1m power-off FIRST', '5m power-on FIRST'], 0],
  [['0s take-offline GROUP', '1m bring-online GROUP'], 0],
  [['0s take-offline ip-address', '1m bring-online GROUP', '5m move GROUP SECOND'], 1],
  [['0s take-offline ip-address', '1m move GROUP SECOND'], 1],
])('after %j, the group is healthy with the address of node %i alone', (actions, index) => {
  const exchange = twoSubnetScenario({ quorum: 'node-and-file-share-majority' });
  for (const scenario of [loadScenario('two', contentOf(LISTED)), exchange]) {
    const plan = planOf(scenario);
    const [FIRST, SECOND] = plan.nodes;
    const ids = { FIRST, SECOND, GROUP: plan.mainGroup.id, share: scenario.witness?.id };
    const run = runTimedActions(
      plan,
      actions.map((text) =>
        text.replaceAll(/FIRST|SECOND|GROUP|share/g, (key) => ids[key as 'FIRST'] ?? ''),
      ),
    );
    const frame = run.frameAt(run.end);
    const { rows = [], resources = [], groupSummary } = frame.nodes[index] ?? {};
    const addresses = plan.mainGroup.resources.filter(({ type }) => type === 'ip-address');
    expect(frame).toMatchObject({ service: 'online', owner: plan.nodes[index] });
    expect(frame.clusteredServer.address).toBe(addresses[index]?.address);
    expect(new Set([groupSummary, ...rows].map((view) => view?.tone))).toEqual(new Set(['online']));
    for (const { id, tone } of resources)
      expect(tone, id).toBe(id === addresses[1 - index]?.id ? 'offline' : 'online');
    expect(endingAt(run, run.end).state).not.toBe('down');
    expect(brokenInvariants(run.execution)).toEqual([]);
  }
});
