import { expect, test } from 'vitest';
import type { SimulationEvent, EventKind, EventPayloads, Profile } from '#model';
import { windowsEventIdsForEvent, sentenceFor } from '#presentation';
import { cluster } from '../../model/support/cluster.ts';
import { SAMPLE_RUNS } from './support/sample-runs.ts';

/** Creates an event with only the values that determine its event IDs. */
function fakeEvent<Kind extends EventKind>(
  kind: Kind,
  values: Partial<EventPayloads[Kind]>,
  rule = 'some-rule',
): SimulationEvent {
  return {
    id: 0,
    at: 0,
    kind,
    subject: '',
    because: [],
    rule,
    values,
  } as unknown as SimulationEvent;
}

/** Returns the event IDs on Windows Server 2003 and 2008. */
function eventIdsByVersion(event: SimulationEvent): (readonly number[])[] {
  return [
    [...windowsEventIdsForEvent(event, 'windows-server-2003')],
    [...windowsEventIdsForEvent(event, 'windows-server-2008')],
  ];
}

type StopReason = EventPayloads['cluster-service-stopped']['reason'];

type StoppedAfter = EventPayloads['cluster-service-stopped']['after'];

const serviceStopped = (reason: StopReason, after?: StoppedAfter): SimulationEvent =>
  fakeEvent('cluster-service-stopped', { reason, ...(after && { after }) });

/** Events and their expected IDs on Windows Server 2003 and 2008, grouped by source. */
const EVENTS: Readonly<Record<string, readonly [SimulationEvent, number[], number[]][]>> = {
  'KB 892422': [
    [fakeEvent('contact-lost', {}), [1123], []],
    [fakeEvent('contact-restored', {}), [1122], []],
    [fakeEvent('interface-state-changed', { state: 'up' }), [1125], [1125]],
    [fakeEvent('interface-state-changed', { state: 'unreachable' }), [1126], [1126]],
    [fakeEvent('interface-state-changed', { state: 'failed' }), [1127], [1127]],
    [fakeEvent('node-removed', {}), [1135], [1135]],
  ],
  'KB Q272771': [
    [serviceStopped('quorum-lost'), [1073], [1177]],
    [serviceStopped('arbitration-lost'), [1073], [1177]],
  ],
  'KB Q243195': [
    [
      fakeEvent('quorum-reserve-refused', { reason: 'unreachable' }, 'reserve-quorum'),
      [1034],
      [1034],
    ],
  ],
  'KB 886717': [
    [serviceStopped('form-failed'), [1009], []],
    [serviceStopped('join-failed'), [1070, 1009], []],
  ],
  'texts for every version': [[fakeEvent('resource-failed', { how: 'poll' }), [1069], [1069]]],
  'the event list of a later Windows version': [
    // A resource that exceeds its PendingTimeout fails without ending its host process.
    [fakeEvent('resource-failed', { how: 'time-out' }), [1069], [1069]],
    [fakeEvent('resource-host-ended', {}), [], [1230, 1146]],
    [fakeEvent('network-state-changed', { state: 'partitioned' }), [1129], [1129]],
    [fakeEvent('network-state-changed', { state: 'down' }), [1130], [1130]],
    [serviceStopped('evicted'), [1073], [1006]],
    [serviceStopped('no-connectivity'), [], [1553, 1554]],
    [serviceStopped('stopped-by-administrator'), [1063], [1063]],
    // The service logs a clean stop only if it leaves the cluster before the node shuts down.
    [serviceStopped('node-shut-down', 'farewell'), [1063], [1063]],
    [serviceStopped('node-shut-down'), [], []],
    [serviceStopped('form-failed', 'no-quorum-disk'), [1009], [1573]],
    [fakeEvent('cluster-service-started', { to: 'form' }), [], []],
    [fakeEvent('cluster-formed', {}), [1061], [1061]],
    [fakeEvent('quorum-forced', {}), [1061], [1061]],
    // The source for event 1122 (communication restored) is KB 892422.
    [fakeEvent('node-joined', {}), [1062, 1122], [1062]],
    [fakeEvent('quorum-challenged', { by: 'reset' }), [1209], [1209]],
    [fakeEvent('reservation-lost', {}), [1038], [1038]],
    [fakeEvent('quorum-reserve-refused', { reason: 'held' }, 'lock-witness'), [], [1564]],
    [fakeEvent('failover-started', {}), [], [1153]],
    [fakeEvent('group-taken', {}), [], [1153]],
    [fakeEvent('move-started', {}), [], [1203]],
    [fakeEvent('failback-started', {}), [], [1203]],
    [fakeEvent('group-taken-offline', {}), [], [1203]],
    [fakeEvent('group-moved', {}), [], [1204, 1200]],
    [fakeEvent('group-brought-online', {}), [], [1200]],
    [fakeEvent('group-failed', { obstacle: 'no-member' }), [], [1205]],
    [fakeEvent('group-failed', { obstacle: 'used-up' }), [], [1205, 1254]],
  ],
};

test.each(Object.entries(EVENTS))('event IDs match their source: %s', (_, events) => {
  for (const [event, ...eventIds] of events)
    expect(eventIdsByVersion(event), JSON.stringify(event)).toEqual(eventIds);
});

test('a simulated event with no documented Windows event ID has no Windows log entry', () => {
  const unlogged = [
    fakeEvent('heartbeat-missed', {}),
    fakeEvent('node-declared-down', {}),
    fakeEvent('network-state-changed', { state: 'up' }),
    fakeEvent('quorum-challenged', { by: 'registration' }),
    fakeEvent('quorum-reserve-refused', { reason: 'held' }, 'reserve-quorum'),
    fakeEvent('cluster-service-started', { to: 'join' }),
    serviceStopped('hung'),
  ];
  for (const event of unlogged) expect(eventIdsByVersion(event), event.kind).toEqual([[], []]);
});

test('an explanation names the event ID and says if it is documented only for a later Windows version', () => {
  const run = cluster({ publicRole: 'client' }).at('0s', 'cut private').run();
  const [lost] = run.all('contact-lost');
  const down = run.single('network-state-changed');
  expect(lost && sentenceFor(run.plan, lost).why).toMatch(/\. Windows event ID: 1123\.$/);
  expect(sentenceFor(run.plan, down).why).toMatch(
    /\. Equivalent Windows Server 2016 event ID: 1130\.$/,
  );
});

test('a network interface failure shows the documented event ID on Windows Server 2003 (Microsoft KB 892422) and the Server 2016 event ID on Server 2008', () => {
  const explanationOn = (profile: Profile): string => {
    const run = cluster({ profile }).at('0s', 'cut NODE1.private').run();
    const [failed] = run.all('interface-state-changed');
    return failed ? sentenceFor(run.plan, failed).why : '';
  };
  expect(explanationOn('windows-server-2003')).toMatch(/Windows event ID: 112\d\.$/);
  expect(explanationOn('windows-server-2008')).toMatch(/Windows Server 2016 event ID: 112\d\.$/);
});

test('a bus reset is event 1209 on Windows Server 2003 (Microsoft KB 892422, KB 886717)', () => {
  const run = cluster().at('0s', 'power-off NODE1').run();
  expect(sentenceFor(run.plan, run.single('quorum-challenged')).why).toMatch(
    /\. Windows event ID: 1209\.$/,
  );
});

test('moving a group that was taken offline manually logs no offline or online events', () => {
  const run = cluster({ profile: 'windows-server-2008' })
    .at('0s', 'take-offline EXMBX')
    .at('2m', 'move EXMBX')
    .at('4m', 'bring-online EXMBX')
    .at('6m', 'move EXMBX')
    .run();
  for (const kind of ['move-started', 'group-moved'] as const) {
    const [first, second] = run
      .all(kind)
      .map((event) => windowsEventIdsForEvent(event, 'windows-server-2008').length);
    expect(first).toBe(0);
    expect(second).toBeGreaterThan(0);
  }
});

test('a standalone server logs no cluster events', () => {
  const standaloneRuns = SAMPLE_RUNS.filter(({ plan }) => plan.quorum === null);
  const explanations = standaloneRuns.flatMap(({ plan, occurrences }) =>
    occurrences.map((event) => sentenceFor(plan, event).why),
  );
  expect(explanations.length).toBeGreaterThan(50);
  for (const why of explanations) expect(why).not.toMatch(/(?<!\(ESE\) )\bevents? (?:IDs?:? )?\d/);
});

test('event 1118, which later versions do not log, is not attributed to Windows Server 2016', () => {
  const { plan } = cluster().run();
  expect(sentenceFor(plan, serviceStopped('counted-out')).why).toMatch(
    /\. Windows event ID: 1118\.$/,
  );
});
