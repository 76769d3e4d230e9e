import { expect, test } from 'vitest';
import { loadScenario } from '#authoring';
import { execute, planOf, worldAt } from '#model';
import { componentMenusOf, type ComponentMenuView } from '#presentation';
import { componentDefinitionsOf } from '../../../src/player/presentation/frame/menus/component-definitions.ts';
import { cluster } from '../../model/support/cluster.ts';

function menusOf(scenario: string): readonly ComponentMenuView[] {
  const plan = planOf(loadScenario(scenario));
  const { start } = plan.scenario;
  return componentMenusOf(plan, worldAt(execute({ plan, actions: [] }), start), start);
}

test.each([
  ['one-server', 'SERVER1', 'A standalone server'],
  ['scc-two-nodes', 'NODE2', 'A node is a server'],
  ['scc-two-nodes', 'array', 'Shared storage'],
  ['scc-two-nodes', 'private', 'A private network'],
  ['scc-two-nodes', 'public', 'also carries heartbeats'],
  ['scc-two-nodes', 'EXMBX', 'A resource group'],
  ['lcr', 'SG1', 'A storage group'],
  ['scr', 'STANDBY', 'standby continuous replication'],
  ['scr', 'disks-2', 'Local storage'],
  ['scr', 'EXCH', 'The mailbox server'],
  ['dag', 'MBX1', 'database availability group'],
  ['ag-three-replicas', 'SQL2', 'hosts one replica'],
  ['ag-three-replicas', 'AG1', 'An availability group'],
])(
  'in the scenario %s, the diagram menu for %s shows the definition "%s"',
  (scenario, component, definition) => {
    expect(menusOf(scenario).find(({ id }) => id === component)?.definition).toContain(definition);
  },
);

test.each(['ccr', 'lcr', 'dag', 'ag-three-replicas'])(
  'no diagram menu in the scenario %s describes storage as shared',
  (scenario) => {
    const definitions = menusOf(scenario).map(({ definition }) => definition);
    expect(definitions.join(' ')).not.toContain('Shared storage');
  },
);

test.each([
  ['disk', /^The quorum disk .* acts as the tie-breaker/],
  ['node-and-disk-majority', /^The witness disk .* provides one vote/],
] as const)(
  'with the %s quorum model, the definition of disk Q gives its role (TechNet bb676571)',
  (quorum, definition) => {
    const { plan } = cluster({ profile: 'windows-server-2008', quorum }).run();
    expect(componentDefinitionsOf(plan)['Q']).toMatch(definition);
  },
);
