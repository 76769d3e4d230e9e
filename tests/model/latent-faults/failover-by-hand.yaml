# Failover modes of an availability group: a `manual` replica never takes over automatically. If it
# is synchronised, it becomes the primary on request, even while the group is resolving.
title: An availability group with manual failover only
version: 1
extends: ag-two-replicas
nodes: [{ id: SQL3 }]
replicas:
  - { node: SQL1 }
  - { node: SQL2, failover: manual }
  - { node: SQL3, commits: asynchronous }
try:
  - id: told
    label: Lose SQL1, then fail over to SQL2 manually
    do: [0s power-off SQL1, 2m fail-over SQL2.sql, 19m power-on SQL1]
    expect:
      - { at: 119s, service: down }
      - { at: 5m, service: online, owner: SQL2 }
      - { at: 1h, service: online, owner: SQL2 }
  - id: last-primary
    label: Take the group offline, then fail over to the last primary
    do: [0s take-offline AG1, 1m fail-over SQL1.sql]
    expect:
      - { at: 2m, service: online, owner: SQL1 }
  - id: listener-alone
    label: Bring only the listener online on SQL2, then fail over to SQL1 when it is back
    do: [0s power-off SQL1, 1m bring-online listener, 2m power-on SQL1, 20m fail-over SQL1.sql]
    expect:
      - { at: 30m, service: online, owner: SQL1 }
