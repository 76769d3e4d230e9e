# Two nodes and a file share witness have three votes. After a one-minute outage, the witness
# resource stays failed for an hour, even though the share is reachable.
title: Delayed recovery of a file share witness after an outage
version: 2
changes:
  2: ''
subject: EXMBX
profile: windows-server-2008
seed: 1
start: 60.2s
quorum: node-and-file-share-majority
nodes:
  - { id: NODE1 }
  - { id: NODE2 }
networks:
  - { id: private, name: Private network, role: internal }
  - { id: public, name: Public network, role: mixed }
witness: { id: share, name: File share, network: public }
storage:
  id: array
  name: Disk array
  disks:
    - { id: L, letter: 'L:', holds: logs }
    - { id: E, letter: 'E:', holds: database }
groups:
  - id: EXMBX
    owner: NODE1
    resources:
      - { id: disk-E, name: 'Disk E:', type: physical-disk, disk: E }
      - { id: disk-L, name: 'Disk L:', type: physical-disk, disk: L }
      - { id: ip-address, name: IP address, type: ip-address, network: public, address: 10.0.0.50 }
      - { id: network-name, name: Network name EXMBX, type: network-name, depends-on: [ip-address] }
      - id: system-attendant
        name: System Attendant
        type: system-attendant
        depends-on: [network-name]
      - id: information-store
        name: Information Store
        type: information-store
        depends-on: [network-name]
      - id: mailbox-database
        name: Mailbox database
        type: mailbox-database
        depends-on: [information-store, disk-E, disk-L]
try:
  - id: passive-server-shuts-down
    label: Disconnect the witness for 5 minutes, then shut down NODE2
    ending: The witness was still failed, so mail stopped.
    do: [0s fail share, 5m repair share, 15m shut-down NODE2]
    expect:
      - { at: 14m, service: online, owner: NODE1 }
      - { at: 20m, service: online, owner: NODE1 }
      # The timing is fixed: 1 min until the service restarts, 7 s for the witness and 25 s for
      # mail.
      - { outage: { atLeast: 92s, atMost: 92s }, messagesLost: 0 }
  - id: active-server-dies
    label: Disconnect the witness for 5 minutes, then power off NODE1
    do: [0s fail share, 5m repair share, 15m power-off NODE1]
    expect:
      - { at: 20m, service: online, owner: NODE2 }
      - { outage: { atLeast: 99s, atMost: 101s }, messagesLost: 0 }
  - id: share-is-brought-online
    label: Bring the witness online before shutting down NODE2
    do: [0s fail share, 5m repair share, 10m bring-online share, 15m shut-down NODE2]
    expect:
      - { outage: { atMost: 0s }, messagesLost: 0 }
