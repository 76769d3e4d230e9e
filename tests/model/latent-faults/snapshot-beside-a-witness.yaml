# The other node waits 6 s before locking a file share witness (ArbitrationDelay), which is long
# enough for a snapshot to end. With three nodes, the same snapshot causes a failover: see
# ag-faults-2016.
title: A 15 s virtual machine snapshot on Windows Server 2016, with two nodes and a witness
version: 1
extends: ag-two-replicas
profile: windows-server-2016
quorum: node-and-file-share-majority
witness: { id: share, name: File share, network: public }
try:
  - id: snapshot
    label: Freeze SQL1 for 15 s
    do: [0s hang SQL1, 15s wake SQL1]
    # SQL1 confirms no commits until it has won the witness and can mark SQL2 as not synchronised.
    expect:
      - { at: 17s, service: down, owner: SQL1 }
      - { at: 24s, service: online, owner: SQL1 }
