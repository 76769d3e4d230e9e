import { expect, test } from 'vitest';
import { CLUSTER_PROPERTIES, type EventPayloads } from '#model';
import { ALL_EVENT_KINDS } from '../../player/presentation/support/event-kinds.ts';
import { ACTION_EXAMPLES } from './action-examples.ts';
import { toGoldenRun, goldenRuns } from './runs.ts';
import { executeGoldenRun } from './snapshot.ts';

const goldens = goldenRuns();
const runs = goldens.map(executeGoldenRun);
const events = runs.flatMap((run) => run.occurrences);

const actions = goldens.flatMap((golden) => golden.actions.map((action) => action.split(' ')));

/** Returns the wanted values that were not found. */
function missing(wanted: readonly string[], found: Iterable<string>): readonly string[] {
  const foundSet = new Set(found);
  return wanted.filter((name) => !foundSet.has(name));
}

const keys = <Key extends string>(byKey: Readonly<Record<Key, true>>): readonly string[] =>
  Object.keys(byKey);

test('every cluster property that the `set` action supports is set in at least one golden test case', () => {
  const propertyNames = actions.map(([, , name = '']) => name.split('.').at(-1) ?? '');
  expect(missing(Object.keys(CLUSTER_PROPERTIES), propertyNames)).toEqual([]);
});

test('every event kind occurs in a golden case or an action example', () => {
  const exampleEvents = ACTION_EXAMPLES.flatMap(
    (example) => executeGoldenRun(toGoldenRun(example)).occurrences,
  );
  const kinds = [...events, ...exampleEvents].map(({ kind }) => kind);
  expect(missing(ALL_EVENT_KINDS, kinds)).toEqual([]);
});

test('golden cases cover every cluster service stop reason and every resource failure mode', () => {
  const reasons = keys<EventPayloads['cluster-service-stopped']['reason']>({
    'quorum-lost': true,
    'arbitration-lost': true,
    'form-failed': true,
    'join-failed': true,
    evicted: true,
    'counted-out': true,
    'forced-elsewhere': true,
    'stopped-by-administrator': true,
    'node-shut-down': true,
    'no-connectivity': true,
    hung: true,
  });
  const failureModes = keys<EventPayloads['resource-failed']['how']>({
    poll: true,
    reservation: true,
    access: true,
    attempt: true,
    'time-out': true,
    damage: true,
    lease: true,
    health: true,
  });
  const valuesOf = (kind: string): string[] =>
    events
      .filter((event) => event.kind === kind)
      .flatMap((event) => Object.values(event.values).map(String));
  expect(missing(reasons, valuesOf('cluster-service-stopped'))).toEqual([]);
  expect(missing(failureModes, valuesOf('resource-failed'))).toEqual([]);
});

test('golden cases cover every quorum model of Windows Server 2003 and 2008', () => {
  const found = goldens.map(({ scenario }) => `${scenario.profile} ${scenario.quorum}`);
  const wanted = [
    'windows-server-2003 disk',
    'windows-server-2003 node-majority',
    'windows-server-2003 node-and-file-share-majority',
    'windows-server-2008 disk',
    'windows-server-2008 node-majority',
    'windows-server-2008 node-and-file-share-majority',
    'windows-server-2008 node-and-disk-majority',
  ];
  expect(missing(wanted, found)).toEqual([]);
});

test('golden cases cover clusters of one to six nodes and of eight nodes', () => {
  const sizes = new Set(goldens.map(({ scenario }) => scenario.nodes.length));
  expect([...sizes]).toEqual(expect.arrayContaining([1, 2, 3, 4, 5, 6, 8]));
});
