# The target of a move fails, and the replica that still owns the group is not allowed to run it,
# so the group stays offline.
title: An availability group is stranded on an ineligible replica
version: 1
subject: AG1
profile: windows-server-2019
seed: 1000116
start: 60s
quorum: node-and-file-share-majority
witness: { id: share, network: public }
nodes: [{ id: SQL1 }, { id: SQL2 }, { id: SQL3 }]
networks: [{ id: public, role: mixed }, { id: second, role: mixed }]
groups:
  - id: AG1
    owner: SQL1
    resources:
      - { id: ip, type: ip-address, network: public, address: 10.0.0.50 }
      - { id: listener, type: network-name, depends-on: [ip] }
      - { id: ag, type: availability-group, depends-on: [listener] }
replicas: [{ node: SQL1 }, { node: SQL2 }, { node: SQL3 }]
try:
  - id: nobody-is-left
    label: Lose every eligible replica while the group moves
    do:
      - 0s hang-check SQL2.sql
      - 1s stop-cluster-service SQL1
      - 13s suspend-copy SQL2.sql
      - 53s power-off SQL3
      - 30m start-cluster-service SQL1
    expect:
      - { at: 29m, service: down, owner: SQL2 }
      - { at: 31m, service: online, owner: SQL1 }
