# A restart that installs updates is assumed to take 5 minutes: 20 s to shut down, and the rest to boot.
title: Downtime with three replicas
version: 1
extends: ag-two-replicas
quorum: node-and-file-share-majority
witness: { id: share, name: File share, network: public }
parameters: { bootDuration: 280s }
nodes: [{ id: SQL3 }]
replicas:
  - { node: SQL1 }
  - { node: SQL2 }
  - { node: SQL3, commits: asynchronous }
try:
  - id: primary-last
    label: Restart SQL3, then SQL2, fail over, then restart SQL1
    ending: Only the planned failover interrupted writes.
    do: [0s restart SQL3, 7m restart SQL2, 14m fail-over SQL2.sql, 15m restart SQL1]
    expect: [{ outage: { atLeast: 5s, atMost: 6s } }, { at: 25m, service: online, owner: SQL2 }]
  - id: primary-first
    label: Restart SQL1, then SQL2, then SQL3
    ending: Writes stopped each time the primary replica was restarted.
    do: [0s restart SQL1, 7m restart SQL2, 14m restart SQL3]
    expect: [{ outage: { atLeast: 10s, atMost: 11s } }]
  - id: at-once
    label: Restart all three nodes at once
    ending: Clients could not write until the restart was over.
    do: [0s restart SQL3, 0s restart SQL2, 0s restart SQL1]
    expect: [{ outage: { atLeast: 4m, atMost: 6m } }]
