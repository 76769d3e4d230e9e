# Tests each fault against CCR; see all-faults-one-server. Disk faults assume a manual move,
# although sources differ on whether a failed database causes a failover.
title: Failures with cluster continuous replication (CCR)
version: 3
changes:
  2: Disk and storage failures are now included. A failover now gives up missing logs only when the database is about to be mounted.
  3: ''
extends: ccr
try:
  - id: server-without-power
    label: NODE1 loses power for 4 hours
    do: [0s power-off NODE1, 4h power-on NODE1]
    expect:
      - { outage: { atLeast: 30s, atMost: 32s }, messagesLost: 0 }
      - { at: 5h, copyStatus: Healthy, editsLost: 1 }
  - id: server-hangs
    label: NODE1 hangs until an administrator restarts it
    do: [0s hang NODE1, 10m power-off NODE1, 10m power-on NODE1]
    expect:
      - { outage: { atLeast: 30s, atMost: 32s }, messagesLost: 0 }
  - id: store-crashes
    label: The Information Store crashes
    do: [0s crash information-store]
    expect:
      - { outage: { atLeast: 15s, atMost: 30s }, messagesLost: 0 }
      - { at: 1h, editsLost: 0 }
  - id: network-cable
    label: NODE1’s network cable fails
    do: [0s cut NODE1.public, 4h mend NODE1.public]
    expect:
      - { outage: { atLeast: 30s, atMost: 50s }, messagesLost: 0 }
  - id: storage-cable
    label: NODE1’s storage cable fails, and an administrator moves EXMBX with the cluster tools
    do: [0s cut NODE1.path-1, 10m move EXMBX NODE2]
    expect:
      - { outage: { atLeast: 10m, atMost: 11m }, messagesLost: 0 }
      - { at: 1h, service: online, owner: NODE2, editsLost: 1 }
  - id: storage-cable-otherwise
    label: NODE1’s storage cable fails and is repaired after 4 hours
    do: [0s cut NODE1.path-1, 4h mend NODE1.path-1, 250m bring-online EXMBX]
    expect:
      - { outage: { atLeast: 250m, atMost: 251m }, messagesLost: 0 }
      - { at: 5h, service: online, owner: NODE1, editsLost: 0 }
  - id: database-disk
    label: The database disk fails, and an administrator moves EXMBX
    do: [0s fail E, 10m move EXMBX NODE2]
    expect:
      - { outage: { atLeast: 10m, atMost: 11m }, messagesLost: 0 }
      - { at: 1h, service: online, owner: NODE2, editsLost: 0 }
  - id: both-disks
    label: The database disk and the log disk fail, and an administrator moves EXMBX with the cluster tools
    do: [0s fail E, 0s fail L, 10m move EXMBX NODE2]
    expect:
      - { outage: { atLeast: 10m, atMost: 11m }, messagesLost: 0 }
      - { at: 1h, service: online, owner: NODE2, editsLost: 1 }
  - id: array-away
    label: NODE1’s storage fails, and an administrator moves EXMBX with the cluster tools
    do: [0s fail disks-1, 10m move EXMBX NODE2]
    expect:
      - { outage: { atLeast: 10m, atMost: 11m }, messagesLost: 0 }
      - { at: 1h, service: online, owner: NODE2, editsLost: 1 }
  - id: array-away-otherwise
    label: NODE1’s storage fails and is repaired after 4 hours
    do: [0s fail disks-1, 4h repair disks-1, 250m bring-online EXMBX]
    expect:
      - { outage: { atLeast: 250m, atMost: 251m }, messagesLost: 0 }
      - { at: 5h, service: online, owner: NODE1, editsLost: 0 }
  - id: damaged-page
    label: A database page is corrupted, and an administrator performs a handoff
    do: [0s damage-page SG1, 10m move EXMBX NODE2]
    expect:
      - { outage: { atLeast: 20s, atMost: 12m }, messagesLost: 0 }
      - { at: 1h, editsLost: 0 }
