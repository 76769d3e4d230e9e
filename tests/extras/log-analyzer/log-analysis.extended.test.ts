// Tests the parsing of pasted logs and the ranking of their causes.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import {
  describeAnswer,
  describeEvidenceGrades,
  describeEvidenceList,
  formatEventTimes,
  isDiagnosticEvidence,
  isEventId,
  parseLog,
  type LogEvidenceKey,
} from '#log-analyzer';
import { runCount } from '../../model/support/run-count.ts';
import cases from './log-cases-2.json' with { type: 'json' };
import { analyze } from './support/analyze.ts';

const slugs = (text: string) => analyze(text).slugs;

const eventIdsIn = (evidence: readonly LogEvidenceKey[]) =>
  new Set(
    evidence
      .filter((evidenceKey) => isEventId(evidenceKey) && isDiagnosticEvidence(evidenceKey))
      .map(Number),
  );

test.each(cases.given.filter(({ numbers: expected }) => expected))(
  'the event IDs are extracted from: $form',
  ({ paste, numbers: expected = [] }) => {
    expect(eventIdsIn(analyze(paste).eventIds)).toEqual(eventIdsIn(expected.map(String)));
  },
);

test.each(cases.given)(
  'the expected cause ranks in the top three, or none is claimed: $form',
  (given) => {
    const { notes, slugs: found } = analyze(given.paste);
    const isNotCovered = notes[0]?.startsWith('The simulations on this page do not cover ');
    expect(isNotCovered || found.length === 0 ? [null] : found.slice(0, 3)).toContain(
      given.expected,
    );
  },
);

test.each(cases.given.filter(({ inOrder }) => inOrder))(
  'the timeline has the expected times and order: $form',
  ({ paste, inOrder = [] }) => {
    const { eventIds, timeline } = analyze(paste);
    for (const [eventId = '', time = '', name = ''] of inOrder) {
      expect(formatEventTimes(timeline, eventId).join(' ')).toContain(time);
      expect(formatEventTimes(timeline, eventId).join(' ')).toContain(name);
    }
    const times = eventIds.flatMap(
      (evidenceKey) => inOrder.find(([eventId]) => eventId === evidenceKey)?.[1] ?? [],
    );
    expect(times).toEqual(times.toSorted());
  },
);

const removal = (time: string, loggedBy: string, node: string): string =>
  `TimeCreated : ${time}\nMachineName : ${loggedBy}.example.com\nId : 1135\nMessage : Cluster node '${node}' was removed …`;

test('two nodes that remove each other within a minute indicate a network partition', () => {
  const closeTimes = ['12/14/2025 3:12:04 AM', '12/14/2025 3:12:05 AM'] as const;
  const partition = analyze(
    `${removal(closeTimes[0], 'N1', 'N2')}\n\n${removal(closeTimes[1], 'N2', 'n1')}`,
  );
  expect(partition.eventIds).toEqual(['1135', 'split']);
  expect(partition.rankedCauses[0]?.cause.slug).toBe('cluster-service-stopped');
  // Node removals that are far apart in time indicate two restarts, not a network partition.
  const apart = `${removal(closeTimes[0], 'N1', 'N2')}\n\n${removal('12/14/2025 4:00:00 AM', 'N2', 'N1')}`;
  expect(analyze(apart).eventIds).toEqual(['1135']);
});

test('the time of a witness failure distinguishes an unavailable witness from a network partition', () => {
  const event = (time: string, id: number): string =>
    `TimeCreated : 12/14/2025 ${time} AM\nId : ${id}\n\n`;
  const quorumLoss = event('2:14:20', 1135) + event('2:14:25', 1177);
  expect(slugs(event('2:10:00', 1564) + quorumLoss)[0]).toBe('witness-gone-then-a-node');
  for (const time of ['2:14:10', '2:14:24', '2:20:00'])
    expect(slugs(event(time, 1564) + quorumLoss)[0]).toBe('cluster-service-stopped');
  const inUtc = '0a.0b::2025/12/14-07:14:25.000 WARN  [QUORUM] Node 1: Lost quorum (1)';
  expect(slugs(event('2:10:00', 1564) + quorumLoss + inUtc)[0]).toBe('witness-gone-then-a-node');
  for (const unproven of [event('2:14:20', 1135), inUtc])
    expect(analyze(event('2:10:00', 1564) + unproven).eventIds).not.toContain(
      'witness-then-quorum-loss',
    );
});

test.each(Object.entries(cases.withoutCause))('no cause is suggested for: %s', (_form, paste) => {
  expect(slugs(paste)).toEqual([]);
});

test('at most one of 20 log lines from healthy systems suggests a cause', () => {
  const lines = readFileSync('tests/extras/log-analyzer/healthy-lines.txt', 'utf8')
    .trim()
    .split('\n');
  expect(lines).toHaveLength(20);
  expect(lines.filter((line) => slugs(line).length > 0).length).toBeLessThanOrEqual(1);
});

test('log lines from unrelated programs are ignored, even when mixed with cluster events', () => {
  const corosyncLine = 'corosync[2112]:   [QUORUM] Members[3]: 1 2 3';
  expect(analyze(corosyncLine)).toMatchObject({
    isFromOtherProduct: true,
    notes: [],
    eventIds: [],
  });
  expect(analyze(`${corosyncLine}\nEvent ID: 1135`)).toMatchObject({
    isFromOtherProduct: false,
    eventIds: ['1135'],
  });
});

test.each([
  ['Event: 1135!', '1135'],
  [
    'Error 3/10/2023 8:37:46 AM Service Control Manager 7034 None The SQL Server (MSSQLSERVER) service terminated unexpectedly.',
    '7034',
  ],
  ['Event ID: 1034\nSource: ClusDisk', '1034'],
  ['1135/1177', '1135 1177'],
  ['1135, 19407', '1135 19407'],
  ['Error: 35206, Severity: 16, State: 1.', '35206'],
  ['Our cluster says 1135\nand then 1177. Why?', '1135 1177'],
  ['Id          : 1135\nMessage     : Cluster node N1 was removed', '1135'],
  ['Critical,12/14/2025 3:12:00 AM,Microsoft-Windows-FailoverClustering,1135,Node Mgr', '1135'],
  ["<Provider Name='Microsoft-Windows-FailoverClustering'/><EventID>1177</EventID>", '1177'],
  [
    '   ProviderName: Microsoft-Windows-FailoverClustering\n\n12/14/2025 3:12:00 AM  1135 Critical',
    '1135',
  ],
  ['ID de l’événement : 1205', '1205'],
  ['INFO  [GUM] Node 2: Executing locally gumId: 1207, updates: 1\nEvent ID: 1135', '1135'],
  ['Our SQL cluster has 41 databases.\nIt says 1135', '1135'],
  ['port 5022', '5022'],
  ['{"event_id":1230,"provider_name":"Microsoft-Windows-FailoverClustering"}', '1230'],
  ['N1 Microsoft-Windows-FailoverClustering[1177]: Event 1135', '1135'],
  ["Cluster node 'N' was removed from the active …\n… because quorum was lost", '1177 1135'],
])('the event IDs are extracted from %s', (text, expected) => {
  expect(analyze(text).eventIds.filter(isEventId).join(' ')).toBe(expected);
});

test.each([
  ['The database availability group must have quorum. Error: Automount consensus …', 'dac'],
  ["Event ID: 1069\nCluster resource 'V' of type 'Virtual Machine' …", '1069 type Virtual Machine'],
  ["Cluster resource 'D' of type 'DHCP Service' … failed.", '1069 type DHCP Service'],
  ['Always On: there are not enough available worker threads.', '35217'],
])('known events are recognised from their message text alone in %s', (text, expected) => {
  expect(
    parseLog(text)
      .events.flatMap(({ evidence }) => evidence)
      .join(' '),
  ).toBe(expected);
});

test('numbers in text that does not mention a cluster are marked as uncertain event IDs', () => {
  expect(analyze('Tonight again, first 1135,\nand later 1177.')).toMatchObject({
    eventIds: [],
    question: { title: 'Are 1135 and 1177 cluster event IDs?' },
  });
});

// From “NetBIOS Impacts Cluster Service”, December 2015: NetBIOS was disabled on the adapter but
// enabled for the IP address.
test('a failed Network Name resource alone warns that its cause might not be listed', () => {
  const { rankingCaveat } =
    analyze(`Event ID: 1205: The Cluster service failed to bring … completely online …
Event ID: 1069: Cluster resource ‘N’ of type ‘Network Name’ in clustered role ‘AG’ failed.`);
  expect(rankingCaveat).toContain('might not include the actual cause');
});

test.each([
  ['IP Address', 'ip-address'],
  ['Physical Disk', 'physical-disk'],
  ['SQL Server Availability Group', 'availability-group'],
])('a pasted event 1069 of type %s lists the same causes as a lookup', (type, answer) => {
  const found = slugs(
    `12/20/2026 2:14:09 AM 1069 Error Cluster resource 'R' of type '${type}' in clustered role 'G' failed.`,
  );
  expect(found).not.toEqual([]);
  expect(found).toEqual(analyze('1069', { confirmed: [answer] }).slugs);
});

test('generic events that appear after every kind of failure do not suggest a cause', () => {
  const { notes, rankedCauses: found } = analyze('… its replica role is RESOLVING …');
  expect(found).toEqual([]);
  expect(notes).toEqual([expect.stringMatching(/^This event alone does not identify/)]);
});

test('answering the follow-up question updates the evidence for the top cause', () => {
  const [askedEventId = ''] = analyze('1135').question?.choices[0]?.confirmed ?? [];
  expect(isEventId(askedEventId)).toBe(true);
  const rankedAfterYes = analyze('1135', { confirmed: [askedEventId] }).rankedCauses;
  const rankedAfterNo = analyze('1135', { ruledOut: [askedEventId] }).rankedCauses;
  expect(rankedAfterYes[0]?.matchedEvidence).toContain(askedEventId);
  expect(rankedAfterNo[0]?.missing).not.toContain(askedEventId);
});

test('the last event in a long mix of cluster.log and ERRORLOG is found', () => {
  const line = '00000a2c.00001f48::2026/11/01-10:54:13.783 INFO  [RES] Physical Disk: 1135 bytes\n';
  const error = '2026-11-01 02:54:02.78 spid69s     Error: 35206, Severity: 16, State: 1.\n';
  // 4 MB in the deep suite, and otherwise 1 MB.
  const count = runCount(25_000, 6_000);
  const text = `${line.repeat(count)}${error.repeat(count)}WARN  [QUORUM] Node 1: Lost quorum (1)`;
  expect(analyze(text).eventIds).toContain('1177');
});

test('evidence grades are spelt out, each with its own sources', () => {
  expect(describeEvidenceGrades('D a p, R')).toEqual([
    { grade: 'Documented by the vendor', letters: ['a', 'p'] },
    { grade: 'Reported by users', letters: [] },
  ]);
});

test('a resource type in a list of evidence is described as a failed resource', () => {
  expect(describeEvidenceList(['1069', 'physical-disk', 'type Generic Service'])).toBe(
    'event 1069, a failed Physical Disk resource and a failed Generic Service resource',
  );
});

test('a list of event IDs says that the numbers are events', () => {
  expect(describeEvidenceList(['1135'])).toBe('event 1135');
  expect(describeEvidenceList(['1135', '1177'], ['1177'])).toBe(
    'events 1135 and 1177 (identified by its message text)',
  );
});

test('an answer about the resource type is labelled with its subject', () => {
  expect(analyze('1069').question?.choices.map(describeAnswer)).toEqual(
    expect.arrayContaining(['Physical Disk (resource type)', 'I don’t know (resource type)']),
  );
});

test('a failed lease renewal in the cluster log ranks the same causes as error 19407', () => {
  const {
    statedSlugs,
    slugs: ranked,
    inferredIds,
  } = analyze(
    '00000a1c.00001b30::2026/12/20-03:14:11.000 ERR   [RES] SQL Server Availability Group <AG1>: [hadrag] Lease renewal failed with timeout error',
  );
  expect(statedSlugs).toEqual(['lease']);
  expect(ranked).toEqual(slugs('19407'));
  expect(inferredIds).toEqual(['19407']);
});

test.each(['PS C:\\> ', '[PS] C:\\>', '[N1]: PS C:\\Users> $events = '])(
  'the event IDs in a command after %s are not taken for logged events',
  (prompt) => {
    const { eventIds, question } = analyze(
      `${prompt}Get-WinEvent -FilterHashtable @{LogName='System'; Id=1069,1135,1177}\n\n${removal('12/14/2025 3:12:04 AM', 'N1', 'N2')}`,
    );
    expect(eventIds).toEqual(['1135']);
    expect(question?.title).not.toContain('cluster event ID');
  },
);

test('the reader is not told to look for an event that they have ruled out', () => {
  const missingWith = (ruledOut: string[]) =>
    analyze('1135', { ruledOut }).rankedCauses.flatMap(({ missing }) => missing);
  expect(missingWith([])).toContain('1153');
  expect(missingWith(['1153'])).not.toContain('1153');
});
