title: Three nodes with a file share witness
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
  - id: one-by-one
    label: Shut down the nodes in turn, and restart SQL1 an hour after the others
    do:
      - 0s shut-down SQL3
      - 2m shut-down SQL2
      - 4m shut-down SQL1
      - 10m power-on SQL2
      - 10m power-on SQL3
      - 70m power-on SQL1
    expect: [{ at: 69m, service: down }, { at: 80m, service: online, owner: SQL1 }]
  - id: minute-late
    label: Shut down the nodes in turn, and restart SQL1 a minute after the others
    do:
      - 0s shut-down SQL3
      - 2m shut-down SQL2
      - 4m shut-down SQL1
      - 10m power-on SQL2
      - 10m power-on SQL3
      - 11m power-on SQL1
    expect: [{ at: 20m, service: online, owner: SQL1 }]
  - id: only-the-last
    label: Shut down the nodes in turn, and restart only SQL1
    do: [0s shut-down SQL3, 2m shut-down SQL2, 4m shut-down SQL1, 10m power-on SQL1]
    expect: [{ at: 20m, service: online, owner: SQL1 }]
  - id: power-cut
    label: Power off all three nodes at once, then start only SQL2 and SQL3
    do:
      - 0s power-off SQL1
      - 0s power-off SQL2
      - 0s power-off SQL3
      - 10m power-on SQL2
      - 10m power-on SQL3
    expect: [{ at: 20m, service: online, owner: SQL2 }]
