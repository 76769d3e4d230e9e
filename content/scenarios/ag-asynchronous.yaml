title: Availability group with asynchronous replicas
version: 1
extends: ag-two-replicas
nodes: [{ id: SQL3 }]
replicas:
  - { node: SQL1 }
  - { node: SQL2, commits: asynchronous }
  - { node: SQL3, commits: asynchronous }
try:
  - id: lose-the-primary
    label: Power off SQL1, then force failover to SQL2
    do: [0s power-off SQL1, 5m force-failover SQL2.sql]
    expect: [{ at: 299s, service: down }, { at: 6m, service: online, owner: SQL2 }]
