import { expect, test } from 'vitest';
import { eventKindsOf, runReplication } from '../../support/run-replication.ts';

test('a reseeded copy does not contain a mailbox that was deleted before the seed', () => {
  const { execution } = runReplication(
    ['0s purge-mailbox SG1', '1s suspend-copy SG1', '1m seed-copy SG1', '8h suspend-copy SG1'],
    { scenario: 'scr' },
  );
  expect(eventKindsOf(execution)).not.toContain('purge-noticed');
  expect(
    execution.occurrences.findLast(({ kind }) => kind === 'copy-suspended')?.values,
  ).toMatchObject({ purge: 'replayed' });
});

test('a network failure interrupts a seed', () => {
  const { execution } = runReplication(
    ['0s suspend-copy SG1', '1m seed-copy SG1', '2m cut STANDBY.public'],
    { scenario: 'scr' },
  );
  expect(eventKindsOf(execution).filter((kind) => kind.startsWith('seeding-'))).toEqual([
    'seeding-started',
    'seeding-interrupted',
  ]);
});
