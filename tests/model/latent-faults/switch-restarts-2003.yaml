# Failover Cluster API, FailoverThreshold, and KB 814459: on Windows Server 2003, a group that
# cannot run on any node fails over back and forth, up to ten times in six hours.
title: The public network switch restarts
version: 1
extends: scc-base
try:
  - id: back-with-the-network
    label: Disconnect the public network for a minute
    do: [0s cut public, 1m mend public]
    expect:
      - { at: 10m, service: online }
      - { outage: { atMost: 2m } }
