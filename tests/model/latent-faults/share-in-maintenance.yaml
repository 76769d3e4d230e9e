# Reported with logs (joshthecoder.com, 3 December 2018): the share's health check hangs and its
# host process is terminated. The availability group ran in the same process, and restarted on the
# same node after 15 s.
title: The file share witness is taken down for maintenance
version: 1
extends: ag-two-replicas
profile: windows-server-2016
quorum: node-and-file-share-majority
witness: { id: share, name: File share, network: public }
try:
  - id: maintenance
    label: Make the health check of the witness hang
    do: [0s hang-check share]
    expect:
      - { at: 59m, service: online, owner: SQL1 }
      - { outage: { atLeast: 5s, atMost: 30s } }
