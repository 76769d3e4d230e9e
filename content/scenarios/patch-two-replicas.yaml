# A restart that installs updates is assumed to take 5 minutes: 20 s to shut down, and the rest to boot.
title: Restarting two nodes for updates
version: 1
extends: ag-two-replicas
quorum: node-and-file-share-majority
witness: { id: share, name: File share, network: public }
parameters: { bootDuration: 280s }
try:
  - id: at-once
    label: Restart both nodes at once
    ending: Clients could not write until the restart was over.
    do: [0s restart SQL2, 0s restart SQL1]
    expect: [{ outage: { atLeast: 4m, atMost: 6m } }]
  - id: secondary-first
    label: Restart only the secondary, SQL2
    do: [0s restart SQL2]
    expect: [{ outage: { atMost: 0s } }, { at: 7m, service: online, owner: SQL1 }]
  - id: primary-first
    label: Restart SQL1, then SQL2
    ending: Writes stopped each time the primary replica was restarted.
    do: [0s restart SQL1, 7m restart SQL2]
    expect: [{ outage: { atLeast: 10s, atMost: 11s } }]
