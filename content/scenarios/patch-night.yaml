# Seen on two real servers in 2020, and published with both cluster logs: the secondary gets a new network driver, takes the vote
# of the share, and restarts. A restart takes 37 s, as it did there. The driver came in the second round of patches, after a
# restart: the last two tries are about that.
title: Patching the secondary replica
version: 1
extends: ag-two-replicas
quorum: node-and-file-share-majority
witness: { id: share, name: File share, network: public }
parameters: { bootDuration: 17s }
try:
  - id: driver
    label: Update the network driver on SQL2
    ending: SQL1 had no quorum while SQL2 restarted with the witness’s vote.
    do: [0s cut SQL2.public, 1s mend SQL2.public, 8s restart SQL2]
    expect:
      - { at: 25s, service: down }
      - { outage: { atLeast: 35s, atMost: 60s } }
  - id: paused
    label: Pause SQL2, then update the driver
    ending: Pausing SQL2 did not prevent the outage.
    do:
      [
        0s pause-node SQL2,
        10s cut SQL2.public,
        11s mend SQL2.public,
        18s restart SQL2,
        10m resume-node SQL2,
      ]
    expect: [{ outage: { atLeast: 35s, atMost: 60s } }]
  - id: stopped
    label: Stop the cluster service on SQL2, then update the driver
    do: [0s stop-cluster-service SQL2, 10s cut SQL2.public, 11s mend SQL2.public, 18s restart SQL2]
    expect: [{ outage: { atMost: 0s } }, { at: 5m, service: online, owner: SQL1 }]
  - id: second-driver
    label: Stop the cluster service, update a driver, restart the server, then update another driver
    ending: SQL2 had rejoined, so the second update caused an outage.
    do:
      [
        0s stop-cluster-service SQL2,
        10s cut SQL2.public,
        11s mend SQL2.public,
        18s restart SQL2,
        3m cut SQL2.public,
        181s mend SQL2.public,
        188s restart SQL2,
      ]
    expect: [{ outage: { atLeast: 35s, atMost: 60s } }]
  - id: disabled
    label: Disable the cluster service during the driver updates
    ending: With the cluster service disabled, there was no outage.
    do:
      [
        0s stop-cluster-service SQL2 disabled,
        10s cut SQL2.public,
        11s mend SQL2.public,
        18s restart SQL2,
        3m cut SQL2.public,
        181s mend SQL2.public,
        188s restart SQL2,
        5m start-cluster-service SQL2,
      ]
    expect: [{ outage: { atMost: 0s } }, { at: 10m, service: online, owner: SQL1 }]
