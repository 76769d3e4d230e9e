# With a third node, two voters remain when one node is lost.
title: Availability group with three replicas
version: 2
changes:
  2: While the asynchronous SQL3 is the primary replica, no other replica is synchronised.
extends: ag-two-replicas
nodes: [{ id: SQL3 }]
replicas:
  - { node: SQL1 }
  - { node: SQL2 }
  - { node: SQL3, commits: asynchronous }
try:
  - id: freeze-25
    label: Freeze SQL1 for 25 s
    do: [0s hang SQL1, 25s wake SQL1]
    expect: [{ at: 30s, service: online, owner: SQL2 }, { never: two-owners }]
  - id: freeze-15
    label: Freeze SQL1 for 15 s
    ending: The lease expired, but there was no failover.
    do: [0s hang SQL1, 15s wake SQL1]
    expect: [{ at: 20s, service: online, owner: SQL1 }]
