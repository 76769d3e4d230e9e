# No article shows this scenario. It stays so that links shared for it still play on its embedded page.
title: Downtime when patching three replicas
version: 1
extends: ag-two-replicas
quorum: node-and-file-share-majority
witness: { id: share, name: File share, network: public }
parameters: { bootDuration: 17s }
nodes: [{ id: SQL3 }]
replicas:
  - { node: SQL1 }
  - { node: SQL2 }
  - { node: SQL3, commits: asynchronous }
try:
  - id: primary-last
    label: 'Recommended: restart SQL3, then SQL2, fail over to SQL2, then restart SQL1'
    ending: Only the planned failover interrupted writes.
    do: [0s restart SQL3, 2m restart SQL2, 5m fail-over SQL2.sql, 6m restart SQL1]
    expect: [{ outage: { atLeast: 5s, atMost: 6s } }, { at: 10m, service: online, owner: SQL2 }]
  - id: primary-first
    label: Restart SQL1 while it is the primary replica, then restart SQL2 and SQL3
    ending: Writes stopped each time the primary replica was restarted.
    do: [0s restart SQL1, 2m restart SQL2, 5m restart SQL3]
    expect: [{ outage: { atLeast: 10s, atMost: 11s } }]
  - id: at-once
    label: Restart all three servers at once
    do: [0s restart SQL1, 0s restart SQL2, 0s restart SQL3]
    expect: [{ outage: { atLeast: 40s, atMost: 60s } }]
  - id: partner-away
    label: Power off SQL1 while SQL2 is shut down for patching
    do: [0s shut-down SQL2, 5m power-off SQL1, 15m power-on SQL2]
    expect: [{ at: 1m, service: online }, { at: 6m, service: down }, { at: 1h, service: down }]
