// Every kind of part that a scenario can declare is drawn, changes when it fails, and is named in the
// explanation of its outage. The compiler requires a case for each kind.
import { render } from 'preact';
import { expect, test } from 'vitest';
import { loadScenario } from '#authoring';
import { Diagram } from '#components/shared/diagram/Diagram.tsx';
import { actionsOfScriptedRun, MINUTE, planOf, type ClusterComponent } from '#model';
import { endingAt, narrateRun, startOfRun, type Frame } from '#presentation';
import { createTempContent } from '../authoring/support/content.ts';

interface Case {
  readonly base: string;
  /** The keys that declare the part. */
  readonly keys?: string;
  readonly id: string;
  readonly name: string;
  /** The part's label, if it has no name of its own in the diagram. */
  readonly label?: string;
  /** The part that shows the failure, if it is one of this part's contents. */
  readonly changes?: string;
  /** The simultaneous actions that fail the part and cause an outage. */
  readonly failure: string;
}

const FEED = 'feeds: [{ id: mains, name: North Feed }]';
const feedIn = (base: string, ...nodes: readonly string[]): Case => ({
  base,
  keys: `${FEED}\nnodes: [${nodes.map((id) => `{ id: ${id}, feeds: [mains] }`).join()}]`,
  id: 'mains',
  name: 'North Feed',
  failure: 'fail mains',
});
const switchIn = (base: string, network: string, others = ''): Case => ({
  base,
  keys: `switches: [{ id: core, name: Oak Switch }]\nnetworks: [{ id: ${network}, switches: [core] }]`,
  id: 'core',
  name: 'Oak Switch',
  failure: `cut core${others}`,
});
const SITES =
  'sites: [{ id: site-1, name: York, parts: [NODE2, NODE3] }, { id: site-2, parts: [NODE1] }]';
const OAK = 'nodes: [{ id: NODE1, name: OAK }]';

const CASES: Record<ClusterComponent['kind'] | 'site', readonly Case[]> = {
  node: [{ base: 'scc-base', keys: OAK, id: 'NODE1', name: 'OAK', failure: 'power-off NODE1' }],
  feed: [
    feedIn('scc-base', 'NODE1'),
    feedIn('one-server', 'SERVER1'),
    feedIn('ccr', 'NODE1', 'NODE2'),
    feedIn('dag', 'MBX1', 'MBX2'),
  ],
  switch: [
    switchIn('scc-base', 'public'),
    switchIn('scc-base', 'private', ', cut NODE1.public'),
    switchIn('ccr', 'public'),
    switchIn('dag', 'network'),
  ],
  network: [
    {
      base: 'scc-base',
      keys: 'networks: [{ id: public, name: Office LAN }]',
      id: 'public',
      name: 'Office LAN',
      failure: 'cut public',
    },
  ],
  link: [{ base: 'three-nodes', keys: SITES, id: 'link', name: 'link', failure: 'cut link' }],
  cable: [
    { base: 'scc-base', keys: OAK, id: 'NODE1.public', name: 'OAK', failure: 'cut NODE1.public' },
  ],
  path: [
    { base: 'scc-base', keys: OAK, id: 'NODE1.path-1', name: 'OAK', failure: 'cut NODE1.path-1' },
  ],
  controller: [
    {
      base: 'scc-base',
      keys: 'storage: { controllers: [ctl-a] }',
      id: 'ctl-a',
      name: 'ctl-a',
      failure: 'fail ctl-a',
    },
  ],
  array: ['scc-base', 'one-server'].map((base) => ({
    base,
    keys: 'storage: { name: Big SAN }',
    id: 'array',
    name: 'Big SAN',
    failure: 'fail array',
  })),
  disk: [
    {
      base: 'scc-base',
      keys: "storage: { disks: [{ id: E, letter: 'X:' }] }",
      id: 'E',
      name: 'X',
      failure: 'fail E',
    },
  ],
  witness: [
    {
      base: 'ccr',
      keys: 'witness: { name: FS01 }',
      id: 'share',
      name: 'FS01',
      failure: 'fail share, power-off NODE2',
    },
  ],
  site: [
    {
      base: 'three-nodes',
      keys: SITES,
      id: 'site-1',
      name: 'York',
      failure: 'power-off NODE2, power-off NODE3',
    },
  ],
  group: [
    {
      base: 'scc-base',
      keys: 'groups: [{ id: EXMBX, name: YORKMAIL }]',
      id: 'EXMBX',
      name: 'YORKMAIL',
      changes: 'mailbox-database',
      failure: 'take-offline EXMBX',
    },
  ],
  resource: [
    {
      base: 'scc-base',
      keys: 'groups: [{ id: EXMBX, resources: [{ id: mailbox-database, name: Sales }] }]',
      id: 'mailbox-database',
      name: 'Sales',
      failure: 'take-offline mailbox-database',
    },
  ],
  'storage-group': [
    {
      base: 'lcr',
      id: 'SG1',
      name: 'passive copy',
      label: 'log shipping',
      failure: 'suspend-copy SG1, fail E',
    },
  ],
  service: [
    {
      base: 'lcr',
      id: 'replication',
      name: 'Replication',
      failure: 'stop-service replication, fail E',
    },
  ],
  'sql-server': [
    {
      base: 'ag-two-replicas',
      id: 'SQL1.sql',
      name: 'SQL Server on SQL1',
      label: 'Primary',
      failure: 'crash SQL1.sql',
    },
  ],
  database: [
    {
      base: 'dag',
      id: 'DB1.MBX1',
      name: 'DB1',
      failure: 'fail DB1.MBX1, fail DB1.MBX2, fail DB1.MBX3',
    },
  ],
  'database-copy': [{ base: 'dag', id: 'DB1.MBX1', name: 'DB1', failure: 'fail DB1.MBX1' }],
};

function draw(frame: Frame): Element {
  const container = document.createElement('div');
  render(<Diagram frame={frame} isLive />, container);
  return container;
}

const elementsOf = (diagram: Element, id: string): readonly Element[] => [
  ...diagram.querySelectorAll(`[data-part="${id}"]`),
];

const cases = Object.entries(CASES).flatMap(([kind, list]) =>
  list.map((each) => ({ kind, ...each })),
);

test.each(cases)('a $kind in $base is drawn and explained after "$failure"', (each) => {
  const { base, keys = '', id, name, label = name, changes = id, failure } = each;
  const file = `title: Own\nversion: 1\nextends: ${base}\n${keys}\n`;
  const plan = planOf(
    loadScenario('own', createTempContent({ 'content/scenarios/own.yaml': file })),
  );
  const script = { do: failure.split(', ').map((action) => `0s ${action}`) };
  const run = narrateRun({ plan, actions: actionsOfScriptedRun(plan, script) });
  const start = startOfRun(run);
  const before = draw(run.frameAt(start - 1));
  const after = draw(run.frameAt(start + 1_000));
  const labels = elementsOf(before, id).map(
    (part) => `${part.textContent} ${part.getAttribute('aria-label')}`,
  );
  expect(labels.join()).toContain(label);
  // Only a screen reader would notice a change of label alone.
  const looksOf = (diagram: Element): string =>
    elementsOf(diagram, changes)
      .map(({ outerHTML }) => outerHTML.replaceAll(/ aria-label="[^"]*"/g, ''))
      .join();
  expect(looksOf(after)).not.toBe(looksOf(before));

  expect(run.timeline.service.some(({ value }) => value !== 'online')).toBe(true);
  const { headline, cause, why } = endingAt(run, start + 5 * MINUTE);
  expect([headline, cause, why].join(' ')).toContain(name);
});
