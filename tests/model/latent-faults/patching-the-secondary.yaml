# Measured on two real nodes (joshthecoder.com, 21 May 2020, with both cluster logs). SQL2 was off
# 11 s after its cluster service stopped, and was up again after 37 s.
title: The secondary is patched, and the primary stops
version: 1
extends: ag-two-replicas
profile: windows-server-2016
quorum: node-and-file-share-majority
witness: { id: share, name: File share, network: public }
parameters: { shutdownDuration: 11s, bootDuration: 37s }
try:
  - id: driver
    label: SQL2 gets a new network driver, and restarts 8 s later
    do: [0s cut SQL2.public, 1s mend SQL2.public, 8s restart SQL2]
    expect:
      - { at: 15s, service: down }
      - { at: 2m, service: online, owner: SQL2 }
      - { outage: { atLeast: 48s, atMost: 54s } }
      - { never: two-owners }
  - id: restart
    label: SQL2 only restarts
    do: [0s restart SQL2]
    expect: [{ at: 5m, owner: SQL1 }, { outage: { atMost: 0s } }]
  - id: no-restart
    label: SQL2 gets a new network driver, and stays up
    do: [0s cut SQL2.public, 1s mend SQL2.public]
    expect: [{ at: 5m, service: online, owner: SQL2 }, { never: two-owners }]
  - id: away-for-longer
    label: SQL2 reconnects too late to lock the file share witness
    do: [0s cut SQL2.public, 7s mend SQL2.public]
    expect: [{ at: 5m, service: online, owner: SQL1 }, { never: two-owners }]
