import { expect, test } from 'vitest';
import { parseLog } from '#log-analyzer';
import { analyze } from './support/analyze.ts';

const record = (date: string, id: number, message: string): string =>
  `Log Name: System\nSource: Microsoft-Windows-FailoverClustering\nDate: ${date} 4:05:11 AM\nEvent ID: ${id}\nComputer: N1\nDescription:\n${message}\n\n`;
const REMOVAL = record(
  '9/14/2026',
  1135,
  "Cluster node 'N2' was removed from the active failover cluster membership.",
);

test('the error text of an Active Directory event belongs only to the incident of that event', () => {
  const message = [
    "The computer object associated with the cluster network name resource 'AG' could not be updated in domain 'contoso.com' during the\nPassword change operation.",
    'The text for the associated error code is: Access is denied.',
    "The cluster identity 'C$' may lack permissions required to update the object.",
  ].join('\n\n');
  const log = record('8/20/2026', 1207, message) + REMOVAL;
  expect(analyze(log).statedSlugs).toEqual(analyze(REMOVAL).statedSlugs);
  expect(analyze(log).slugs).toEqual(analyze(REMOVAL).slugs);
  expect(analyze(log, { incidentIndex: 0 }).statedSlugs).toContain('object-denied');
});

test.each([
  ['2026-08-14', false],
  ['2026-09-14', true],
])('an unrecognised error on %s is offered as the cause: %s', (date, isOffered) => {
  const error = `${date} 04:05:10.12 spid20s     Error: 3041, Severity: 16, State: 1.\n`;
  const { notes, slugs } = analyze([parseLog(error, [], 'ERRORLOG'), parseLog(REMOVAL)]);
  expect(notes.join().includes('may indicate the cause')).toBe(isOffered);
  expect(slugs).toEqual(isOffered ? [] : analyze(REMOVAL).slugs);
});

test.each(['', 'C:\\Logs\\'])('search output names the node in each file name (%j)', (folder) => {
  const line = (node: string, lost: string): string =>
    `${folder}${node}_cluster.log:12:00000a1c.00000b2c::2026/09/14-04:05:11.123 INFO  [CORE] Node 1: lost connection to node ${lost}\n`;
  const { timeline } = analyze(line('NODE1', 'NODE2') + line('NODE2', 'NODE1'));
  expect(timeline.entries.map(({ loggedBy }) => loggedBy)).toEqual(['NODE1', 'NODE2']);
});

test.each([
  ['Error: 824, Severity: 24, State: 2.', 1],
  ['The state of the local availability replica has changed.', 0],
])('after an older replica timeout, %j selects incident %i', (message, index) => {
  const timeout =
    "A connection timeout has occurred on a previously established connection to availability replica 'N2'.";
  const log = `2026-08-14 04:05:11.12 spid20s     ${timeout}\n2026-09-14 04:05:11.12 spid20s     ${message}\n`;
  expect(analyze(log).incidentIndex).toBe(index);
});

const event = (time: string, node: string, id: number, message: string): string =>
  `TimeCreated : 9/14/2026 ${time} AM\nMachineName : ${node}\nProviderName : ${id === 41 ? 'Microsoft-Windows-Kernel-Power' : 'Microsoft-Windows-FailoverClustering'}\nId : ${id}\nMessage : ${message}\n\n`;
const QUORUM_LOST = 'The Cluster service is shutting down because quorum was lost.';
const OUTAGE =
  event('4:05:11', 'N1', 1135, "Cluster node 'N2' was removed from the cluster membership.") +
  event('4:05:12', 'N1', 1177, QUORUM_LOST);
const crash = (time: string, node: string): string =>
  event(time, node, 41, 'The system has rebooted without cleanly shutting down first.');

test.each([
  ['the removed node, hours later', crash('7:30:00', 'N2'), true],
  ['another node, hours later', crash('7:30:00', 'N3'), false],
  ['the removed node, an hour earlier', crash('3:00:00', 'N2'), false],
  [
    'a node that was still running after its removal',
    event('4:05:13', 'N2', 1177, QUORUM_LOST) + crash('7:30:00', 'N2'),
    false,
  ],
])('a crash logged by %s is judged by whether it can explain the outage', (_who, log, isCause) => {
  const { statedCauses } = analyze(OUTAGE + log);
  expect(statedCauses.find(({ slug }) => slug === 'unclean-restart')?.isCause).toBe(isCause);
});

test.each([1557, 1558, 1562, 1658, 1659])(
  'witness event %i long before a loss of quorum shows that the witness failed first',
  { tags: 'content' },
  (id) => {
    const { slugs } = analyze(event('3:00:00', 'N1', id, 'The witness resource failed.') + OUTAGE);
    expect(slugs[0]).toBe('witness-gone-then-a-node');
  },
);
