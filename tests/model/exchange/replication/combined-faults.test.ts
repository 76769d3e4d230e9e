// Tests log shipping, seeding and restores when a second fault follows the first.
import { expect, test } from 'vitest';
import { loadScenario } from '#authoring';
import { actionsOfScriptedRun, execute, planOf, type Execution } from '#model';
import { eventKindsOf, runReplication } from '../../support/run-replication.ts';

/** Runs actions that may be refused. */
function attempt(scenario: string, ...actions: string[]): Execution {
  const plan = planOf(loadScenario(scenario));
  return execute({ plan, actions: actionsOfScriptedRun(plan, { do: actions }) });
}

const SEED = ['0s damage-log SG1', '2m seed-copy SG1'];

const refusedVerbsOf = ({ refusals }: Execution): readonly string[] =>
  refusals.map(({ action }) => action.verb);

test('after a CCR failover, the new passive copy does not inherit a full log disk', () => {
  const faults = ['0s fill L-2 160kB', '30s power-off NODE1', '3m power-on NODE1'];
  const { at } = runReplication([...faults, '10m free L-2 2GB', '11m bring-online SG1'], {
    scenario: 'ccr',
  });
  expect(at('30m').copyStatus).toBe('Healthy');
});

test('two deleted mailboxes are both replayed, and the first is reported on time', () => {
  const { occurrences } = attempt('scr', '0s purge-mailbox SG1', '4h purge-mailbox SG1');
  const hoursUntil = (kind: string): number[] =>
    occurrences
      .filter((event) => event.kind === kind)
      .map(({ at }) => Math.round((at - (occurrences[0]?.at ?? 0)) / 3_600_000));
  expect(hoursUntil('purge-noticed')).toEqual([5]);
  expect(hoursUntil('purge-replayed')).toEqual([24, 28]);
});

test('a run continues until all of many delayed deletions are replayed', () => {
  const deletions = Array.from({ length: 30 }, (_, index) => `${index}h purge-mailbox SG1`);
  const kinds = eventKindsOf(attempt('scr', ...deletions));
  expect(kinds.filter((kind) => kind === 'purge-replayed')).toHaveLength(30);
});

test('replication cannot resume after uncopied logs were lost with their disk', () => {
  const loseLogs = ['10m fill L 160kB', '11m fail L', '12m repair L', '13m bring-online SG1'];
  const execution = attempt('lcr', '0s suspend-copy SG1', ...loseLogs, '14m resume-copy SG1');
  expect(refusedVerbsOf(execution)).toEqual(['resume-copy']);
});

test('a seed is interrupted if its source server stays frozen for the timeout', () => {
  const { occurrences } = attempt('scr', ...SEED, '3m hang SERVER1');
  const timeOf = (kind: string): number =>
    occurrences.find((event) => event.kind === kind)?.at ?? NaN;
  expect(timeOf('seeding-interrupted') - timeOf('node-hung')).toBe(60_000);
});

test.each([
  ['its source server', 'scr', '3m hang SERVER1', '210s wake SERVER1'],
  ['the only server', 'lcr', '3m hang SERVER1', '210s wake SERVER1'],
  [
    'its source server, at the time it is due to end',
    'scr',
    '1910s hang SERVER1',
    '1940s wake SERVER1',
  ],
])('a seed survives a brief freeze of %s', (_, scenario, ...freeze) => {
  const kinds = eventKindsOf(attempt(scenario, ...SEED, ...freeze));
  expect(kinds).not.toContain('seeding-interrupted');
  expect(kinds.indexOf('seeding-ended')).toBeGreaterThan(kinds.indexOf('node-woke'));
});

test('a seed that is due to end during a freeze ends when the server responds again', () => {
  const { occurrences } = attempt('scr', ...SEED, '1910s hang SERVER1', '1940s wake SERVER1');
  const timeOf = (kind: string) => occurrences.find((event) => event.kind === kind)?.at;
  expect(timeOf('seeding-ended')).toBe(timeOf('node-woke'));
});

test('a restore is interrupted if the array fails, and is refused while the log disk has failed', () => {
  const restore = '2m restore-backup mailbox-database';
  const damage = '0s damage-page mailbox-database';
  expect(
    eventKindsOf(attempt('one-server', damage, restore, '3m fail array', '31m repair array')),
  ).not.toContain('restore-ended');
  expect(
    refusedVerbsOf(attempt('one-server', '0s fail L', '0s fail E', '1m repair E', restore)),
  ).toEqual(['restore-backup']);
});

test.each([
  ['its log disk fails', ['10m fail L']],
  ['its disk fails and is replaced at the same instant', ['10m fail E', '10m repair E']],
])('a restore is interrupted immediately if %s', (_fault, actions) => {
  const restore = ['0s fail E', '1m repair E', '2m restore-backup mailbox-database'];
  const { occurrences, run } = attempt('one-server', ...restore, ...actions);
  const interruption = occurrences.find(({ kind }) => kind === 'restore-interrupted');
  expect(interruption?.at).toBe(run.actions.at(-1)?.at);
});

test('a second restore cannot replay past the corrupt log that stopped the first', () => {
  const { occurrences } = attempt(
    'lcr',
    '0s damage-log SG1',
    '1m damage-page SG1',
    '3m restore-backup mailbox-database',
    '2h damage-page SG1',
    '125m restore-backup mailbox-database',
  );
  const restores = occurrences.filter(({ kind }) => kind === 'restore-ended');
  expect(restores.map(({ values }) => values)).toMatchObject([
    { hasLogs: false },
    { hasLogs: false },
  ]);
});

test('a passive copy that falls behind during a burst of mail reports when it has caught up', () => {
  const execution = attempt('all-faults-ccr', '0s crash information-store');
  expect(execution.occurrences.map(({ kind }) => kind)).toContain('copy-in-step');
});
