# NODE1 returns after the other node has written different logs with the same generation numbers.
title: CCR when the failed node returns
version: 3
changes:
  2: User activity now stops after two hours, so that the passive copy on NODE1 can catch up.
  3: A failover now gives up missing logs only when the database is about to be mounted.
extends: ccr
start: 4m
parameters:
  # A log fills every 15 s.
  copyDurationPerLog: 20s
try:
  - id: few-logs-lost
    label: Power off NODE1 for an hour
    ending: NODE1’s copy caught up without a full reseed.
    do: [0s power-off NODE1, 1h power-on NODE1, 2h stop-writing SG1]
    expect:
      - {
          at: 2h,
          service: online,
          owner: NODE2,
          logsLost: 5,
          copyStatus: Healthy,
          reseed: incremental,
        }
      - { at: 4h, copyStatus: Healthy, copyQueue: 0 }
  - id: many-logs-lost
    label: Slow down log shipping, power off NODE1, then force the database to mount
    ending: NODE1’s copy has diverged too far to catch up.
    do: [16m power-off NODE1, 26m activate-copy SG1, 2h power-on NODE1]
    expect:
      - { at: 3h, service: online, owner: NODE2, copyStatus: Failed, reseed: full }
