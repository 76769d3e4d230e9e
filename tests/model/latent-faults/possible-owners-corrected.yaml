# KB 313882: the failed server is the only possible owner of one resource, so the group stays
# offline (errors 5015 and 5071). Adding the surviving server to the list is enough to bring it
# online.
title: The failed node is the only possible owner of a disk
version: 1
extends: scc-base
groups:
  - id: EXMBX
    resources:
      - { id: disk-L, possible-owners: [NODE1] }
try:
  - id: list-is-mended
    label: Lose NODE1, then correct the possible owners
    do:
      - 0s power-off NODE1
      - 30m set disk-L.PossibleOwners NODE1,NODE2
      - 31m bring-online EXMBX
    expect:
      - { at: 29m, service: down, owner: NODE2 }
      - { at: 40m, service: online, owner: NODE2 }
  - id: owner-is-back
    label: Lose NODE1, then power it on again
    do: [0s power-off NODE1, 30m power-on NODE1]
    expect:
      - { at: 40m, service: online, owner: NODE1 }
