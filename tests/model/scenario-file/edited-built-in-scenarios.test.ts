import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { checkScenario, configurationWarningsFor } from '#model/schema';

/** Reads a built-in scenario file without its scripted runs and the given keys. */
function fileWithout(id: string, ...keys: readonly string[]) {
  const file = parse(
    readFileSync(new URL(`../../../src/scenarios/${id}.yaml`, import.meta.url), 'utf8'),
  );
  for (const key of ['try', ...keys]) delete file[key];
  return file;
}

const problemsOf = (file: object): string =>
  checkScenario('x', file)
    .problems.map(({ message }) => message)
    .join();

test('a DAG cannot use the default quorum model, because it has no quorum disk', () => {
  expect(problemsOf(fileWithout('dag', 'quorum'))).toContain('the scenario has no quorum disk');
});

test.each(['ag-two-replicas', 'ccr', 'lcr', 'scr'])('%s cannot also have DAG databases', (id) => {
  const file = fileWithout(id);
  file.databases = [{ id: 'DB1', copies: [{ node: file.nodes[0].id }] }];
  expect(checkScenario('x', file).problems).toMatchObject([{ path: ['databases'], of: 'key' }]);
});

test('a quorum disk needs a resource even if no other disk has one', () => {
  const file = fileWithout('ccr', 'quorum', 'witness');
  file.storage.disks.push({ id: 'Q', letter: 'Q:', holds: 'quorum' });
  expect(problemsOf(file)).toContain('no resource uses quorum disk Q');
});

test('quorum warnings count only the nodes that have a vote', () => {
  const file = fileWithout('dag');
  const warnings = () => {
    const { scenario } = checkScenario('x', file);
    return (
      scenario &&
      configurationWarningsFor(scenario)
        .map(({ text }) => text)
        .join()
    );
  };
  file.nodes.push({ id: 'MBX4', weight: 0 });
  expect(warnings()).not.toContain('no witness');
  file.nodes.push({ id: 'MBX5' });
  expect(warnings()).toContain('The cluster has 4 voting nodes and no witness');
});
