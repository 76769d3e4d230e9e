title: Three replicas and a file share witness
version: 1
extends: ag-two-replicas
quorum: node-and-file-share-majority
witness: { id: share, name: File share, network: public }
parameters: { bootDuration: 17s }
nodes: [{ id: SQL3 }]
replicas: [{ node: SQL1 }, { node: SQL2 }, { node: SQL3, commits: asynchronous }]
