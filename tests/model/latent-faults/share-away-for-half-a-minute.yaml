# expta.com, 12 June 2009: the cluster keeps trying to bring the share online for one minute.
title: The file share witness is unavailable for 30 s
version: 1
extends: scc-base
profile: windows-server-2008
quorum: node-and-file-share-majority
storage: { disks: [{ id: Q, holds: data }] }
witness: { id: share, name: File share, network: public }
try:
  - id: vote-is-there-in-time
    label: Disconnect the witness for 30 s, then lose NODE1
    do: [0s fail share, 30s repair share, 15m power-off NODE1]
    expect:
      - { outage: { atMost: 45s } }
      - { at: 16m, service: online, owner: NODE2 }
