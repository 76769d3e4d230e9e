import { expect, test } from 'vitest';
import { loadBuiltInScenario } from '#authoring';
import { formatAction, parseAction, planOf } from '#model';
import { articleSource, problemsForFiles } from './support/content.ts';

function parseWithNames(scenarioId: string, names: readonly string[], text: string): string {
  const scenario = loadBuiltInScenario(scenarioId);
  const nodes = scenario.nodes.map((node, index) => ({ ...node, name: names[index] ?? node.name }));
  return formatAction(parseAction(planOf({ ...scenario, nodes }), text));
}

test.each([
  ['scc-two-nodes', ['YORK-A'], 'power-off york-a', 'power-off NODE1'],
  ['scc-two-nodes', ['York', 'York B'], 'move EXMBX York B', 'move EXMBX NODE2'],
  ['scc-two-nodes', ['YORK-A'], 'cut YORK-A.public', 'cut NODE1.public'],
  ['scc-two-nodes', ['NODE2', 'NODE1'], 'power-off NODE2', 'power-off NODE2'],
  ['dag', ['OAK', 'ELM'], 'suspend-copy DB1.ELM', 'suspend-copy DB1.MBX2'],
])('in %s with servers named %j, “%s” means “%s”', (scenario, names, text, action) => {
  expect(parseWithNames(scenario, names, text)).toBe(action);
});

test('a name that two servers have is not a target', () => {
  expect(() => parseWithNames('scc-two-nodes', ['OAK', 'OAK'], 'power-off OAK')).toThrow(
    /NODE1, NODE2/,
  );
});

const scenarioWith = (keys: string, server = 'NODE1', owner = 'NODE2'): string => `title: York
version: 1
extends: scc-base
${keys}
try:
  - { id: off, label: Cut the power, do: [0s power-off ${server}], expect: [{ at: 5m, owner: ${owner} }] }
`;
const problemsFor = (scenario: string, text = ''): string[] =>
  problemsForFiles({
    'content/scenarios/york.yaml': scenario,
    'content/articles/a.mdx': articleSource(
      `<Simulation scenario="york" caption="York." />\n\n${text}`,
    ),
  });

test('names work in scripted runs, expected results, inline actions and focus', () => {
  const scenario = scenarioWith(
    'nodes: [{ id: NODE1, name: YORK-A }, { id: NODE2, name: York B }]',
    'YORK-A',
    'York B',
  );
  const text = `<Do action="power-off NODE1" run="off" focus="York B">Cut</Do> <Focus on="YORK-A">it</Focus>.

<Predict question="Which?" run="off" right="B" wrong="A" expect="at: 5m, owner: York B" />`;
  expect(problemsFor(scenario, text)).toEqual([]);
});

test('two servers with one name is an error', () => {
  expect(
    problemsFor(scenarioWith('nodes: [{ id: NODE1, name: OAK }, { id: NODE2, name: oak }]')),
  ).toEqual([expect.stringMatching(/\d: NODE1 and NODE2 are both named/i)]);
});

test('focus on a part that the design lacks causes a warning', () => {
  expect(problemsFor(scenarioWith(''), 'Text.<Show focus="array, passive copy" />')).toEqual([
    expect.stringMatching(/warning.*no "passive copy"/i),
  ]);
});

test.each(['windows-server-2022', 'windows-server-2025'])(
  'the nearest version is suggested for %s',
  (profile) => {
    expect(problemsFor(scenarioWith(`profile: ${profile}`)).join()).toContain(
      'did you mean "windows-server-2019"',
    );
  },
);

const NAMED = 'nodes: [{ id: NODE1, name: YORK-A }, { id: NODE2, name: YORK-B }]\n';

test('names work as owners, and for the mailbox server', () => {
  const keys = `${NAMED}subject: POST\ngroups: [{ id: EXMBX, name: POST, owner: YORK-B, preferred-owners: [YORK-B] }]`;
  expect(
    problemsFor(
      scenarioWith(keys, 'YORK-B', 'YORK-A'),
      '<Do action="move POST YORK-A">Move</Do> it.',
    ),
  ).toEqual([]);
});

test.each([
  ['an action', scenarioWith(NAMED, 'YROK-A'), ''],
  ['a refusal', scenarioWith(NAMED, 'YORK-A, 1s power-off YORK-A'), ''],
  ['an unknown owner', scenarioWith(`${NAMED}groups: [{ id: EXMBX, owner: HULL }]`), ''],
  ['a failed expectation', scenarioWith(NAMED, 'YORK-A', 'YORK-A'), ''],
  ['a cable', scenarioWith(NAMED), '<Do action="cut YORK-A.publc">Cut</Do> it.'],
  ['a verb', scenarioWith(NAMED), '<Do action="fail YORK-A">Fail</Do> it.'],
  ['focus', scenarioWith(NAMED), 'See <Focus on="YROK-A">it</Focus>.'],
])('a message about %s uses names', (_subject, scenario, text) => {
  const problems = problemsFor(scenario, text).join();
  expect(problems).toContain('YORK-A');
  expect(problems).not.toContain('NODE');
});

test('a name that is another server’s ID is an error', () => {
  expect(
    problemsFor(scenarioWith('nodes: [{ id: NODE1, name: node2 }, { id: NODE2, name: OAK }]')),
  ).toEqual([expect.stringMatching(/:4:1: NODE1.*node2/)]);
});

test('"down" is suggested for an offline service', () => {
  expect(problemsFor(scenarioWith('', 'NODE1', 'NODE2, service: offline'))).toEqual([
    expect.stringContaining('"down"'),
  ]);
});

test.each([
  ['ccr', '', 'disk lock', 1],
  ['ag-three-replicas', '', 'listener', 1],
  ['two-sites', '', 'information store', 1],
  ['two-sites', 'detail="resources"', 'information store', 0],
])('in %s %s, a focus on "%s" causes %i warnings', (scenario, attributes, name, count) => {
  const text = `<Simulation scenario="${scenario}" caption="A." ${attributes} />\n\n<Show focus="${name}" />\nText.`;
  expect(problemsForFiles({ 'content/articles/a.mdx': articleSource(text) })).toHaveLength(count);
});
