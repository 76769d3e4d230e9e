# Each restart stands for the installation of an update.
title: A rolling update of two nodes
version: 1
extends: ag-two-replicas
quorum: node-and-file-share-majority
witness: { id: share, name: File share, network: public }
parameters: { bootDuration: 17s }
try:
  - id: rolling-update
    label: Patch SQL2, fail over, then patch SQL1
    ending: Only the planned failover interrupted writes.
    do: [0s restart SQL2, 2m fail-over SQL2.sql, 3m restart SQL1]
    expect:
      - { at: 25s, service: online, owner: SQL1 }
      - { at: 205s, service: online, owner: SQL2 }
      - { outage: { atLeast: 5s, atMost: 6s } }
  - id: too-soon
    label: Restart SQL1 before SQL2 has caught up
    ending: SQL2 was not synchronised, so clients waited for SQL1.
    do: [0s restart SQL2, 47s restart SQL1]
    expect: [{ at: 1m, service: down }, { at: 3m, service: online, owner: SQL1 }]
