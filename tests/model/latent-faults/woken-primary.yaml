# The replica that owns the group is not allowed to run it. Once both nodes are members again, the
# resumed primary takes it back.
title: A primary resumes from a hang, with a manual-failover secondary
version: 1
subject: AG1
profile: windows-server-2016
seed: 9001927
start: 60s
quorum: node-and-file-share-majority
# SQL2 was removed earlier. A newer sequence number on the share would stop it running without
# SQL1.
parameters: { bootDuration: 60s, witnessIsLockedAtRest: on }
witness: { id: share, network: public }
nodes: [{ id: SQL1 }, { id: SQL2 }]
networks: [{ id: public, role: mixed }]
groups:
  - id: AG1
    owner: SQL1
    resources:
      - { id: ip, type: ip-address, network: public, address: 10.0.0.50 }
      - { id: listener, type: network-name, depends-on: [ip] }
      - { id: ag, type: availability-group, depends-on: [listener] }
replicas:
  - { node: SQL1 }
  - { node: SQL2, failover: manual }
try:
  - id: all-is-mended
    label: Partition the nodes, hang the primary, then repair everything
    do:
      - 20s firewall public
      - 12m hang SQL1
      - 14m cut SQL2.public
      - 19m mend public
      - 19m mend SQL2.public
      - 19m wake SQL1
    expect:
      - { at: 18m, service: down, owner: SQL2 }
      - { at: 20m, service: online, owner: SQL1 }
