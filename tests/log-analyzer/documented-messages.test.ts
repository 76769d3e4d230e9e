import { expect, test } from 'vitest';
import { analyze } from './support/analyze.ts';

const REPLICA_MANAGER_OFFLINE =
  'Event ID: 41092\nAlways On: The availability replica manager is going offline because';

test('a failed search for a computer object is attributed to the domain controller (KB 2008654)', () => {
  const { statedSlugs } = analyze(
    "Cluster network name resource 'CAP' cannot be brought online. The computer object associated with the resource could not be updated in domain 'contoso.com' for the following reason: Unable to get Computer Object using GUID. The text for the associated error code is: The specified domain either does not exist or could not be contacted.",
  );
  expect(statedSlugs).toEqual(['no-domain-controller', 'object-not-updated']);
});

test.each([
  [
    'a deleted computer object in cluster.log (KB 950805)',
    'WARN [RES] Network Name <FSCAP01>: Search for existing computer account failed. status 80072030',
    ['object-missing'],
  ],
  [
    'an address outside the cluster networks (system error 5894)',
    'A matching cluster network for the specified IP address could not be found.',
    ['address-network'],
  ],
  [
    'event 41092 after quorum is lost',
    `${REPLICA_MANAGER_OFFLINE} the local Windows Server Failover Clustering (WSFC) node has lost quorum.`,
    ['quorum-lost'],
  ],
  ['event 41092 during a shutdown', `${REPLICA_MANAGER_OFFLINE} SQL Server is shutting down.`, []],
  [
    'a warning about low disk space (event 2013)',
    'The C: disk is at or near capacity. You may need to delete some files.',
    [],
  ],
  [
    'a certificate with the wrong name',
    'provider: SSL Provider, error: 0 - The target principal name is incorrect.',
    [],
  ],
])('only the causes that the message supports are stated for %s', (_name, message, slugs) => {
  expect(analyze(message).statedSlugs).toEqual(slugs);
});

const RECONNECTED =
  "Cluster node 'ELM-A' lost communication with cluster node 'ELM-B'.  Network communication was reestablished.";

test.each([
  [RECONNECTED, '1592'],
  [
    `Source: Microsoft-Windows-FailoverClustering\nEvent ID: 1592\nDescription:\n${RECONNECTED}`,
    '1592',
  ],
  ["The node lost communication with cluster node 'ELM-B' on network 'Private'.", '1123'],
])(
  'a loss of communication has the event ID of its Windows version (KB 892422): %s',
  (text, id) => {
    expect(analyze(text).eventIds).toEqual([id]);
  },
);

const storageGroupTable = (status: string): string => `[PS] C:\\>Get-StorageGroupCopyStatus

Name SummaryCopyStatus CopyQueueLength ReplayQueueLength LastInspectedLogTime
---- ----------------- --------------- ----------------- --------------------
SG1  ${status}            37              0                 3/19/2026 4:12:30 AM
`;
const dagTable = (
  status: string,
): string => `Name     Status  CopyQueue ReplayQueue LastInspectedLogTime ContentIndex
                 Length    Length                           State
----     ------  --------- ----------- -------------------- ------------
DB1\\MBX1 Mounted 0         0                                Healthy
DB1\\MBX2 ${status} 37        0                                Failed
`;

test.each([
  storageGroupTable,
  dagTable,
  (status: string) => `Identity : SERVER1\\SG1\nSummaryCopyStatus : ${status}\nFailed : False`,
  (status: string) => `Name : DB1\\MBX2\nStatus : ${status}\nCopyQueueLength : 37`,
])(
  'a copy with the status Failed leads to the steps for repairing it (TechNet aa997676, %#)',
  (outputWith) => {
    const { statedCauses } = analyze(outputWith('Failed'));
    expect(statedCauses.map(({ cause }) => cause.symptom)).toEqual(['passive-copy-failed']);
    expect(analyze(outputWith('Healthy')).statedSlugs).toEqual([]);
  },
);
