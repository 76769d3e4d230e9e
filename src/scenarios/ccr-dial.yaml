# After 10 min on a slow link, the passive copy is further behind than AutoDatabaseMountDial
# allows.
title: CCR after 10 minutes of slow log shipping
version: 2
changes:
  2: A failover now gives up missing logs only when the database is about to be mounted.
extends: ccr
start: 10m
parameters:
  # A log fills every 15 s.
  copyDurationPerLog: 20s
try:
  - id: power-comes-back
    label: Power off NODE1 for 30 minutes
    do: [0s power-off NODE1, 30m power-on NODE1]
    expect:
      - { at: 29m, service: down, owner: NODE2 }
      - { at: 1h, service: online, owner: NODE2, mailLost: 0, editsLost: 0 }
  - id: accept-the-loss
    label: Power off NODE1, wait 10 minutes, then accept the data loss
    do: [0s power-off NODE1, 10m activate-copy SG1]
    expect:
      - { at: 9m, service: down }
      - { at: 20m, service: online, logsLost: 11, mailLost: 0 }
