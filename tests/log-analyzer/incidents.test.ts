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
