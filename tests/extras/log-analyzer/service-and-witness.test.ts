import { expect, test } from 'vitest';
import { analyze } from './support/analyze.ts';

const getService = (row: string): string => `PS C:\\> Get-Service ClusSvc

Status   Name               DisplayName
------   ----               -----------
${row}`;

const scQuery = (state: string, service = 'clussvc'): string => `C:\\>sc.exe query ${service}

SERVICE_NAME: ${service}
        TYPE               : 10  WIN32_OWN_PROCESS
        STATE              : ${state}
        WIN32_EXIT_CODE    : 0  (0x0)
        SERVICE_EXIT_CODE  : 0  (0x0)
        CHECKPOINT         : 0x0
        WAIT_HINT          : 0x0`;

const event = (id: number, message: string, source = 'FailoverClustering'): string =>
  `TimeCreated : 9/14/2026 4:05:11 AM\nProviderName : ${source}\nId : ${id}\nMessage : ${message}\n\n`;

test.each([
  ['service-stopped', getService('Stopped  ClusSvc            Cluster Service')],
  ['service-stopped', getService('Start... ClusSvc            Cluster Service')],
  ['service-running', getService('Running  ClusSvc            Clusterdienst')],
  ['service-stopped', scQuery('1  STOPPED')],
  ['service-stopped', scQuery('2  START_PENDING')],
  ['service-running', scQuery(`4  RUNNING\n${' '.repeat(32)}(STOPPABLE, NOT_PAUSABLE)`)],
  ['no-rpc-endpoint', '1753'],
  ['no-rpc-endpoint', 'error 1753'],
  [
    'dag-witness-failed',
    `[PS] C:\\>Get-DatabaseAvailabilityGroup YORKDAG -Status
WARNING: Database availability group 'YORKDAG' witness is in a failed state. The database
availability group requires the witness server to maintain quorum.`,
  ],
])('%s is recognised, and no text is left unread (%#)', (slug, text) => {
  expect(analyze(text)).toMatchObject({ statedSlugs: [slug], notes: [], unread: [] });
});

test.each([
  getService('Stopped  Spooler            Print Spooler'),
  scQuery('1  STOPPED', 'spooler'),
  'can a cluster have 64 nodes',
])('other services and numbers state no cause (%#)', (text) => {
  expect(analyze(text).statedSlugs).toEqual([]);
});

test.each([
  ['Cluster Service', ['7024']],
  ['Windows Search', []],
])('event 7024 counts only for a clustered service: %s', (service, eventIds) => {
  const message = `The ${service} service terminated with service-specific error 5925 (0x1725).`;
  expect(analyze(event(7024, message, 'Service Control Manager')).eventIds).toEqual(eventIds);
});

const WITNESS_FAILED = event(1069, "Cluster resource 'W' of type 'File Share Witness' failed.");

test.each([
  WITNESS_FAILED,
  event(1562, '') + WITNESS_FAILED,
  event(1562, '') + WITNESS_FAILED + event(1177, ''),
  event(1558, '') + WITNESS_FAILED + event(1177, ''),
  'Event 1562 and event 1069, file share witness failed',
])(
  'a failed file share witness is diagnosed without a warning (%#)',
  { tags: 'content' },
  (text) => {
    const { statedSlugs, slugs, notes } = analyze(text);
    expect(notes).toEqual([]);
    expect(['witness-failed', 'witness-gone-then-a-node']).toContain(statedSlugs[0] ?? slugs[0]);
  },
);
