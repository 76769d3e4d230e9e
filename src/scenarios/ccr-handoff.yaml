# After 4 min on the slow link of ccr-dial, the passive copy is a few logs behind.
title: CCR after 4 minutes of slow log shipping
version: 2
changes:
  2: A failover now gives up missing logs only when the database is about to be mounted.
extends: ccr
start: 4m
parameters:
  # A log fills every 15 s.
  copyDurationPerLog: 20s
try:
  - id: move-it
    label: Move the mailbox server to NODE2
    ending: The planned move had to wait for the slow link.
    do: [0s move EXMBX NODE2]
    expect:
      - { at: 90s, service: down }
      - { at: 10m, service: online, owner: NODE2, mailSentAgain: 0, editsLost: 0 }
  - id: cut-the-power
    label: Power off NODE1
    do: [0s power-off NODE1]
    expect:
      - { at: 1m, service: online, owner: NODE2, logsLost: 5 }
