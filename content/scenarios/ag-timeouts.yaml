# Each run is a failure of the primary replica that needs one more timeout.
title: Detecting a failed primary replica
version: 1
extends: ag-two-replicas
nodes: [{ id: SQL3 }]
replicas:
  - { node: SQL1 }
  - { node: SQL2 }
  - { node: SQL3, commits: asynchronous }
try:
  - id: power
    label: Power off SQL1
    do: [0s power-off SQL1]
    expect: [{ at: 15s, service: down }, { at: 30s, service: online, owner: SQL2 }]
  - id: freeze-40
    label: Freeze SQL1 for 40 s
    do: [0s hang SQL1, 40s wake SQL1]
    expect: [{ at: 30s, service: online, owner: SQL2 }, { never: two-owners }]
  - id: dump
    label: Pause SQL Server on SQL1 for 12 s
    ending: The lease expired, but there was no failover.
    do: [0s hang-service SQL1.sql, 12s wake SQL1.sql]
    expect: [{ at: 15s, service: online, owner: SQL1 }]
  - id: hung-disk
    label: Stall the health check on SQL1
    do: [0s hang-check SQL1.sql]
    expect: [{ at: 30s, owner: SQL1 }, { at: 2m, service: online, owner: SQL2 }]
