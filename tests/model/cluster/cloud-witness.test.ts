import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { actionsOfScriptedRun, execute, planOf, worldAt } from '#model';
import { checkScenario } from '#model/schema';
import { sentenceFor, witnessIntervalsOf } from '#presentation';

const readBuiltInFile = (id: string): object =>
  parse(
    readFileSync(new URL(`../../../src/scenarios/${id}.yaml`, import.meta.url), 'utf8'),
  ) as object;

/** A two-node availability group with one node in each site. */
const CLOUD_SCENARIO_FILE = {
  ...readBuiltInFile('ag-two-replicas'),
  profile: 'windows-server-2016',
  quorum: 'node-and-cloud-majority',
  witness: { id: 'cloud', network: 'public' },
  sites: [
    { id: 'east', parts: ['SQL1'] },
    { id: 'west', parts: ['SQL2'] },
  ],
};

const problemsIn = (file: object): readonly string[] =>
  checkScenario('cloud', file).problems.map(({ message }) => message);

function run(...actionLines: readonly string[]) {
  const { scenario } = checkScenario('cloud', CLOUD_SCENARIO_FILE);
  if (!scenario) throw new Error(problemsIn(CLOUD_SCENARIO_FILE).join('\n'));
  const plan = planOf(scenario);
  const execution = execute({ plan, actions: actionsOfScriptedRun(plan, { do: actionLines }) });
  const { nodes, service } = worldAt(execution, execution.steadyAt);
  const sentences = execution.occurrences.map((event) => sentenceFor(plan, event));
  return {
    execution,
    service: service.value,
    running: nodes.filter((node) => node.service.value === 'running').map(({ id }) => id),
    log: sentences.map(({ text, why }) => `${text}. ${why}`).join('\n'),
  };
}

test('either site survives the loss of the other (Microsoft: Deploy a cloud witness)', () => {
  expect(run('0s power-off SQL1')).toMatchObject({ service: 'online', running: ['SQL2'] });
  expect(run('0s power-off SQL2')).toMatchObject({ service: 'online', running: ['SQL1'] });
});

test('only one site keeps quorum when the link between the sites fails (Microsoft: Deploy a cloud witness)', () => {
  expect(run('0s cut link').running).toHaveLength(1);
});

test('a node with an outdated configuration cannot start with the cloud witness (Microsoft: Understanding quorum)', () => {
  const { running, log } = run('0s power-off SQL1', '10m power-off SQL2', '20m power-on SQL1');
  expect(running).toEqual([]);
  expect(log).toContain(
    'It cannot get a current copy from the cloud witness, which provides only a vote',
  );
});

test('messages, event IDs and the diagram describe a cloud witness, not a file share', () => {
  const { log, execution } = run('0s fail cloud', '5m repair cloud', '30m power-off SQL1');
  expect(log).toContain('You disconnect the cloud witness');
  expect(log).toContain('SQL2 locks the cloud witness');
  expect(log).toContain('1658');
  expect(log).not.toMatch(/share|156[234]/);
  const states = witnessIntervalsOf(execution).map(({ statusText }) => statusText);
  expect(states.join()).toContain('SQL2');
  expect(states.join()).not.toContain('share');
});

test.each(['windows-server-2003', 'windows-server-2008'])(
  'a cloud witness is refused on %s',
  (profile) => {
    expect(problemsIn({ ...CLOUD_SCENARIO_FILE, profile })).toContain(
      'the quorum model "node-and-cloud-majority" requires Windows Server 2016 or later; choose another quorum model or change "profile"',
    );
  },
);

test('a cloud witness cannot be placed in a site', () => {
  const sites = [{ id: 'east', parts: ['SQL1', 'cloud'] }, CLOUD_SCENARIO_FILE.sites[1]];
  expect(problemsIn({ ...CLOUD_SCENARIO_FILE, sites })).toEqual([
    'a cloud witness is not located in either site; remove "cloud" from this list',
  ]);
});

test('a DAG cannot use a cloud witness (Microsoft: Exchange 2019 preferred architecture)', () => {
  const witness = { id: 'cloud', network: 'network' };
  expect(
    problemsIn({ ...readBuiltInFile('dag'), quorum: CLOUD_SCENARIO_FILE.quorum, witness }),
  ).toEqual([
    'Exchange does not support a cloud witness for a database availability group; use a file share witness',
  ]);
});
