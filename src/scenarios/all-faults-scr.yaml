# Tests each fault against SCR; see all-faults-one-server. An administrator activates the standby
# after 10 min. A run ending in -otherwise waits for the repair instead.
title: Failures with standby continuous replication (SCR)
version: 5
changes:
  2: The current log now contains two messages when the first action occurs. Previously, the log was empty.
  3: You can now wait for a failed cable or disk array to be repaired instead of activating the standby copy.
  4: Exchange now starts even if the network is disconnected, a frozen server no longer closes a log, and a shutdown no longer tries to move Exchange to the standby server.
  5: After the network cable fails, SERVER1’s database is now dismounted before the standby copy is activated.
extends: scr
try:
  - id: server-without-power
    label: The server loses power, and the standby copy is activated
    do: [0s power-off SERVER1, 10m activate-copy SG1 force]
    expect:
      - { outage: { atLeast: 55m, atMost: 65m } }
      - { at: 2h, owner: STANDBY, logsLost: 0 }
  - id: server-without-power-otherwise
    label: The server loses power for 4 hours, and the standby copy is not activated
    do: [0s power-off SERVER1, 4h power-on SERVER1]
    expect:
      - { outage: { atLeast: 242m, atMost: 243m }, messagesLost: 0 }
  - id: server-hangs
    label: The server hangs until an administrator restarts it
    do: [0s hang SERVER1, 10m power-off SERVER1, 10m power-on SERVER1]
    expect:
      - { outage: { atLeast: 12m, atMost: 13m }, messagesLost: 0 }
  - id: store-crashes
    label: The Information Store crashes
    do: [0s crash information-store, 10m bring-online EXCH]
    expect:
      - { outage: { atLeast: 10m, atMost: 11m }, messagesLost: 0 }
  - id: network-cable
    label: The network cable fails, the database is dismounted, and the standby copy is activated
    do: [0s cut SERVER1.public, 10m take-offline mailbox-database, 10m activate-copy SG1 force]
    expect:
      - { outage: { atLeast: 55m, atMost: 65m } }
  - id: network-cable-otherwise
    label: The network cable fails and is repaired after 4 hours
    do: [0s cut SERVER1.public, 4h mend SERVER1.public]
    expect:
      - { outage: { atLeast: 4h, atMost: 4h }, messagesLost: 0 }
  - id: storage-cable
    label: The storage cable fails, and the standby copy is activated
    do: [0s cut SERVER1.path-1, 10m activate-copy SG1]
    expect:
      - { outage: { atLeast: 55m, atMost: 65m } }
  - id: storage-cable-otherwise
    label: The storage cable fails and is repaired after 4 hours
    do: [0s cut SERVER1.path-1, 4h mend SERVER1.path-1, 250m bring-online EXCH]
    expect:
      - { outage: { atLeast: 250m, atMost: 251m }, messagesLost: 0 }
  - id: database-disk
    label: The database disk fails, and the standby copy is activated
    do: [0s fail E, 10m activate-copy SG1]
    expect:
      - { outage: { atLeast: 55m, atMost: 65m }, messagesLost: 0 }
      - { at: 2h, logsLost: 0, editsLost: 0 }
  - id: both-disks
    label: The database disk and the log disk fail
    do: [0s fail E, 0s fail L, 10m activate-copy SG1]
    expect:
      - { outage: { atLeast: 55m, atMost: 65m } }
  - id: array-away
    label: All the server’s disks fail, and the standby copy is activated
    do: [0s fail disks-1, 10m activate-copy SG1]
    expect:
      - { outage: { atLeast: 55m, atMost: 65m } }
  - id: array-away-otherwise
    label: All the server’s disks go offline for 4 hours (no data loss)
    do: [0s fail disks-1, 4h repair disks-1, 250m bring-online EXCH]
    expect:
      - { outage: { atLeast: 250m, atMost: 251m }, messagesLost: 0 }
  - id: damaged-page
    label: A database page is corrupted
    do: [0s damage-page SG1, 10m activate-copy SG1]
    expect:
      - { outage: { atLeast: 55m, atMost: 65m }, messagesLost: 0 }
  - id: site-lost
    label: The whole site is lost, and the standby copy is activated
    do: [0s power-off SERVER1, 10m activate-copy SG1 force]
    expect:
      - { outage: { atLeast: 55m, atMost: 65m } }
