# TechNet dd337821 and KB 947713: a node with an outdated configuration does not start its cluster
# service (event 1561), and a file share witness stores no copy. A node with the latest
# configuration must start, or an administrator must force quorum.
title: A node has an outdated cluster configuration
version: 2
changes:
  { 2: 'A removed node finds a newer sequence number on the witness, even if no setting changed.' }
extends: scc-base
profile: windows-server-2008
quorum: node-and-file-share-majority
storage: { disks: [{ id: Q, holds: data }] }
witness: { id: share, name: File share, network: public }
try:
  - id: stays-out-until-the-other-is-back
    label: Change a property while NODE2 is off, then start only NODE2
    do:
      - 0s power-off NODE2
      - 3m set EXMBX.FailoverThreshold 3
      - 5m power-off NODE1
      - 6m power-on NODE2
      - 30m power-on NODE1
    expect:
      - { at: 20m, service: down }
      - { at: 40m, service: online, owner: NODE1 }
  - id: forced
    label: Change a property while NODE2 is off, then force quorum on NODE2
    do:
      - 0s power-off NODE2
      - 3m set EXMBX.FailoverThreshold 3
      - 5m power-off NODE1
      - 6m power-on NODE2
      - 20m force-quorum NODE2
    expect:
      - { at: 19m, service: down }
      - { at: 25m, service: online, owner: NODE2 }
  - id: nothing-was-changed
    label: Run NODE1 without NODE2 and change nothing, then start only NODE2
    do: [0s power-off NODE2, 5m power-off NODE1, 6m power-on NODE2]
    expect:
      - { at: 20m, service: down }
  - id: nothing-was-missed
    label: Both nodes lose power together, and NODE2 forms the cluster with the witness
    do: [0s power-off NODE1, 0s power-off NODE2, 1m power-on NODE2]
    expect:
      - { at: 20m, service: online, owner: NODE2 }
