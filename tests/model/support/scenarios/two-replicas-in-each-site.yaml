title: Two replicas in each site, and a file share witness
version: 1
extends: ag-two-replicas
quorum: node-and-file-share-majority
witness: { id: share, name: File share, network: public }
nodes: [{ id: SQL3 }, { id: SQL4 }]
replicas: [{ node: SQL1 }, { node: SQL2 }, { node: SQL3 }, { node: SQL4, commits: asynchronous }]
sites:
  - { id: site-1, name: First site, parts: [SQL1, SQL2] }
  - { id: site-2, name: Second site, parts: [SQL3, SQL4, share] }
