// Missing logs are given up when a copy is mounted, not when its group arrives on the node.
import { expect, test } from 'vitest';
import { eventKindsOf, runReplication } from '../../support/run-replication.ts';

const CCR = { scenario: 'ccr', from: 308_000 };

test('a group that returns to NODE1 without mounting on NODE2 loses nothing', () => {
  const { execution, at } = runReplication(
    ['0s cut public', '10m mend public', '11m bring-online EXMBX'],
    CCR,
  );
  expect(eventKindsOf(execution)).toContain('group-moved');
  expect(eventKindsOf(execution)).not.toContain('copy-activated');
  expect(at('1h')).toMatchObject({
    service: 'online',
    owner: 'NODE1',
    editsLost: 0,
    mailSentAgain: 0,
    copyStatus: 'Healthy',
  });
});

test.each([
  ['the network returns during the failover', ['0s cut public', '26s mend public']],
  [
    'NODE2 also fails before it mounts',
    ['0s power-off NODE1', '18s power-off NODE2', '5m power-on NODE1', '5m power-on NODE2'],
  ],
  [
    'the database stays dismounted until NODE1 returns',
    [
      '0s take-offline mailbox-database',
      '1s power-off NODE1',
      '5m power-on NODE1',
      '20m bring-online mailbox-database',
    ],
  ],
])('no log is lost if %s', (_case, actions) => {
  expect(runReplication(actions, CCR).at('1h')).toMatchObject({
    service: 'online',
    editsLost: 0,
    mailSentAgain: 0,
  });
});

test.each(['mailbox-database', 'information-store', 'EXMBX'])(
  'the current log is given up only when %s is brought online on NODE2',
  (part) => {
    const { execution, at } = runReplication(
      [`0s take-offline ${part}`, '1s power-off NODE1', '20m bring-online EXMBX'],
      CCR,
    );
    expect(at('19m').editsLost).toBe(0);
    expect(at('1h')).toMatchObject({ service: 'online', owner: 'NODE2', editsLost: 1 });
    expect(execution.occurrences.map(({ kind }) => kind)).not.toContain('resource-failed');
  },
);
