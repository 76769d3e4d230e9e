title: OR dependency
version: 1
subject: APP
profile: windows-server-2008
seed: 1
start: 60s
quorum: node-majority
nodes: [{ id: NODE1 }, { id: NODE2 }, { id: NODE3 }]
networks:
  - { id: a, name: Network A, role: mixed }
  - { id: b, name: Network B, role: mixed }
groups:
  - id: APP
    owner: NODE1
    resources:
      - { id: disk-E, name: 'Disk E:', type: physical-disk, disk: E }
      - { id: ip-a, name: IP A, type: ip-address, network: a, address: 10.0.0.50 }
      - { id: ip-b, name: IP B, type: ip-address, network: b, address: 10.0.1.50 }
      - { id: nn, name: Network name APP, type: network-name, depends-on-any: [ip-a, ip-b] }
storage:
  id: array
  name: Disk array
  disks:
    - { id: E, letter: 'E:', holds: database }
