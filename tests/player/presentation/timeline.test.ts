import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { execute } from '#model';
import {
  buildTimeline,
  ownershipClaimIntervals,
  findOutages,
  outcomeOf,
  intervalValueAtTime,
  type Interval,
} from '#presentation';
import { randomRuns } from '../../model/support/random-runs.ts';
import { cluster, type Script } from '../../model/support/cluster.ts';
import { standaloneServer } from '../../model/support/standalone-server.ts';

/** Returns the outage phases of a run in order, without the initial `rest` and final `done`. */
function phasesOf(script: Script): readonly string[] {
  const { execution } = script.run();
  const { phases } = buildTimeline(execution, execution.steadyAt + 1);
  expect([phases.at(0)?.value, phases.at(-1)?.value]).toEqual(['rest', 'done']);
  return phases.slice(1, -1).map(({ value }) => value);
}

test('the timeline of a power cut shows every outage phase once, in order', () => {
  expect(phasesOf(cluster().at('0s', 'power-off NODE1'))).toEqual([
    'fault',
    'silence',
    'detection',
    'regroup',
    'arbitration',
    'disks',
    'services',
    'recovery',
    'clients',
  ]);
});

test('a planned move has no detection, regroup, arbitration or recovery phase', () => {
  const phases = phasesOf(cluster().at('0s', 'move EXMBX NODE2'));
  for (const phase of ['silence', 'detection', 'regroup', 'arbitration', 'recovery']) {
    expect(phases).not.toContain(phase);
  }
  expect(phases).toContain('disks');
  expect(phases.at(-1)).toBe('clients');
});

test('cutting the private network causes no regroup if a mixed network remains', () => {
  const phases = new Set(phasesOf(cluster().at('0s', 'cut private')));
  for (const phase of ['regroup', 'arbitration', 'disks', 'services', 'clients']) {
    expect(phases).not.toContain(phase);
  }
});

test('the detection phase ends after the heartbeat threshold, even in a longer run', () => {
  const { execution } = cluster().at('0s', 'cut private').at('5m', 'power-off NODE1').run();
  const { phases } = buildTimeline(execution, execution.steadyAt + 1);
  const [detection] = phases.filter(({ value }) => value === 'detection');
  expect((detection?.to ?? Infinity) - (detection?.from ?? 0)).toBeLessThan(10_000);
});

test('the timeline of a standalone server restart has no cluster membership phases', () => {
  const phases = phasesOf(
    standaloneServer().at('0s', 'power-off SERVER1').at('5m', 'power-on SERVER1'),
  );
  for (const phase of ['silence', 'detection', 'regroup', 'arbitration']) {
    expect(phases).not.toContain(phase);
  }
  expect(phases).toContain('recovery');
});

test('a clean shutdown stops and restarts resources without failure detection', () => {
  const phases = phasesOf(cluster().at('0s', 'shut-down NODE1'));
  for (const phase of ['silence', 'detection', 'regroup', 'arbitration', 'recovery']) {
    expect(phases).not.toContain(phase);
  }
  expect(phases.slice(0, 2)).toEqual(['services', 'disks']);
});

test('after a node freezes, the timeline shows an undetected fault until a heartbeat is missed', () => {
  const phases = phasesOf(cluster().at('0s', 'hang NODE1'));
  expect(phases.slice(0, 4)).toEqual(['fault', 'silence', 'detection', 'regroup']);
});

test('after a process crashes, the timeline shows an undetected fault until the next health check', () => {
  const script = cluster().at('0s', 'crash information-store');
  const run = script.run();
  const [fault] = buildTimeline(run.execution, run.execution.steadyAt + 1).phases.slice(1);
  expect(fault?.value).toBe('fault');
  expect((fault?.to ?? 0) - (fault?.from ?? 0)).toBe(run.when('resource-failed'));
});

test('the arbitration phase of the timeline includes counting votes and waiting for a witness', () => {
  for (const quorum of ['node-majority', 'node-and-file-share-majority'] as const) {
    expect(phasesOf(cluster({ nodes: 3, quorum }).at('0s', 'power-off NODE1'))).toContain(
      'arbitration',
    );
  }
});

test('the timeline shows clients waiting until routers learn that the IP address has moved to another node (Microsoft KB 244331)', () => {
  const script = cluster({ parameters: { gratuitousArpAccepted: 0 } }).at('0s', 'move EXMBX NODE2');
  const run = script.run();
  const { phases, service } = buildTimeline(run.execution, run.execution.steadyAt + 1);
  const databaseOnlineAt = run.single('resource-online', 'mailbox-database').at;
  expect(intervalValueAtTime(service, databaseOnlineAt + 1)).toBe('down');
  expect(intervalValueAtTime(phases, databaseOnlineAt + 1)).toBe('clients');
});

test('the timeline of a run without actions shows only normal operation', () => {
  const { execution } = cluster().run();
  const { phases, service } = buildTimeline(execution, 90_000);
  expect(phases).toEqual([{ value: 'rest', from: 0, to: 90_000 }]);
  expect(service).toEqual([{ value: 'online', from: 0, to: 90_000 }]);
});

/** Asserts that intervals cover the whole run without gaps and that adjacent values differ. */
function expectGapless(intervals: readonly Interval<string>[], to: number): void {
  expect(intervals.at(0)?.from).toBe(0);
  expect(intervals.at(-1)?.to).toBe(to);
  for (const [index, { value, from, to: until }] of intervals.entries()) {
    expect(until).toBeGreaterThan(from);
    const next = intervals[index + 1];
    if (!next) continue;
    expect(next.from).toBe(until);
    expect(next.value).not.toBe(value);
  }
}

test('no timeline row has gaps or adjacent intervals with the same value', async () => {
  await fc.assert(
    fc.property(randomRuns(), (run) => {
      const execution = execute(run);
      const to = execution.steadyAt + 5_000;
      const { phases, service, owner, nodes } = buildTimeline(execution, to);
      const claimedOwners = ownershipClaimIntervals(execution, to);
      for (const row of [phases, service, owner, claimedOwners, ...Object.values(nodes)])
        expectGapless(row, to);
    }),
    { numRuns: 60 },
  );
});

test('the downtime equals the total time for which the service row of the timeline is not online', async () => {
  await fc.assert(
    fc.property(randomRuns(), (run) => {
      const execution = execute(run);
      const to = execution.steadyAt + 5_000;
      const { service } = buildTimeline(execution, to);
      const down = service.filter(({ value }) => value !== 'online');
      const sum = down.reduce((total, interval) => total + interval.to - interval.from, 0);
      expect(outcomeOf(execution, to).downtimeMs).toBe(sum);
      expect(findOutages(service).every(({ from, to: until }) => until > from)).toBe(true);
    }),
    { numRuns: 40 },
  );
});

test('intervalValueAtTime returns the value at a time, or the last value after the end', () => {
  const intervals = [
    { value: 'up', from: 0, to: 10 },
    { value: 'down', from: 10, to: 20 },
  ] as const;
  expect([0, 9, 10, 19, 20, 99].map((at) => intervalValueAtTime(intervals, at))).toEqual([
    'up',
    'up',
    'down',
    'down',
    'down',
    'down',
  ]);
  expect(intervalValueAtTime([], 5)).toBeUndefined();
});

test('the downtime includes the wait for a retry more than an hour later (RetryPeriodOnFailure)', () => {
  const run = cluster({ profile: 'windows-server-2008' })
    .at('0s', 'cut public')
    .at('50s', 'mend public')
    .run();
  const lostAt = run.times('service-lost')[0] ?? 0;
  const restoredAt = run.times('service-restored').at(-1) ?? 0;
  expect(restoredAt - lostAt).toBeGreaterThan(3_600_000);
  expect(outcomeOf(run.execution).downtimeMs).toBe(restoredAt - lostAt);
});
