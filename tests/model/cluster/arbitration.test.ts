import { expect, test } from 'vitest';
import * as fc from 'fast-check';
import { cluster } from '../support/cluster.ts';
import { firstInvariantViolation } from '../support/invariants.ts';

const clientOnly = cluster({ publicRole: 'client' });

test('if the owner renews its disk reservation in the same millisecond as a challenger tries to reserve, the owner wins (Microsoft KB 309186)', () => {
  const eventOrderWithDelay = (arbitrationReserveDelay: number): string[] =>
    cluster({ publicRole: 'client', parameters: { arbitrationReserveDelay } })
      .at('0s', 'cut private')
      .run()
      .order('reservation-renewed', 'quorum-reserve-refused', 'quorum-reserved')
      .filter((line) => !/ [EL]$/.test(line));
  const run = clientOnly.at('0s', 'cut private').run();
  const untilRenewal = run.when('reservation-renewed', 'Q') - run.when('quorum-challenged');
  expect(eventOrderWithDelay(untilRenewal)).toEqual([
    'reservation-renewed Q',
    'quorum-reserve-refused NODE2',
  ]);
});

test('if a SCSI bus reset coincides with a reservation renewal, the reset wins and the owner reserves the disk again 3 s later (Microsoft KB 309186)', () => {
  const baseline = clientOnly.at('0s', 'cut private').run();
  const untilRenewal =
    baseline.when('reservation-renewed', 'Q') - baseline.when('quorum-challenged');
  const run = cluster({
    publicRole: 'client',
    parameters: { regroupDuration: 3_000 + untilRenewal },
  })
    .at('0s', 'cut private')
    .run();
  expect(run.when('quorum-challenged')).toBe(baseline.when('reservation-renewed', 'Q'));
  expect(run.when('reservation-renewed', 'Q') - run.when('quorum-challenged')).toBe(3_000);
});

test('the quorum disk owner waits 8.2 s before taking over groups, so that the losing node has stopped (QuorumArbitrationTimeMin, Microsoft KB Q289863)', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 40 }), fc.nat(5_000), (seed, milliseconds) => {
      const run = cluster({ publicRole: 'client', quorumOwner: 'NODE2', seed })
        .at(`${milliseconds}ms`, 'cut private')
        .run();
      const stopped = run.single('cluster-service-stopped');
      const taken = run.single('group-taken');
      expect(stopped.values.node).toBe('NODE1');
      expect(taken.at).toBeGreaterThan(stopped.at);
      expect(run.single('quorum-defended').values.tookMs).toBe(8_200);
    }),
    { numRuns: 60 },
  );
});

test('disk arbitration still runs if heartbeats return after a node is declared down', () => {
  const cut = clientOnly.at('0s', 'cut private');
  const declaredDownAt = cut.run().when('node-declared-down', 'NODE1');
  const run = cut.at(`${declaredDownAt + 500}ms`, 'mend private').run();
  expect(run.single('cluster-service-stopped').values.reason).toBe('arbitration-lost');
  expect(run.single('node-joined').subject).toBe('NODE2');
  expect(run.all('service-lost')).toEqual([]);
});

test('a second challenger’s bus reset can cost a running owner the quorum disk, but the owner stops before the winner takes over (Microsoft KB 309186)', () => {
  const split = cluster({ nodes: 3, publicRole: 'client' })
    .at('0s', 'cut NODE2.private')
    .at('6595ms', 'cut NODE3.private');
  const run = split.run('1m');
  const reservedAt = run.when('quorum-reserved', 'NODE2');
  expect(reservedAt - run.when('quorum-challenged', 'NODE3')).toBe(1_000);
  expect(run.when('cluster-service-stopped', 'NODE1')).toBeLessThan(run.when('quorum-taken'));
  expect(firstInvariantViolation(run.execution)).toBeNull();
  const challengerFails = split.at(`${reservedAt - 500}ms`, 'power-off NODE3').run('1m');
  expect(firstInvariantViolation(challengerFails.execution)).toBeNull();
});

test('a wait that ends before the next renewal costs a running owner the quorum disk, but the owner stops before the winner takes over (Microsoft KB 309186)', () => {
  const run = cluster({ publicRole: 'client', parameters: { arbitrationReserveDelay: 1_000 } })
    .at('0s', 'cut private')
    .run('1m');
  expect(run.when('cluster-service-stopped', 'NODE1')).toBeLessThan(
    run.when('quorum-taken', 'NODE2'),
  );
  expect(firstInvariantViolation(run.execution)).toBeNull();
});
