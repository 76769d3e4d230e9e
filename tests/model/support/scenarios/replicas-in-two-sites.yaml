title: Two synchronous replicas, and an asynchronous one in a second site
version: 1
extends: ag-two-replicas
nodes: [{ id: SQL3 }]
replicas: [{ node: SQL1 }, { node: SQL2 }, { node: SQL3, commits: asynchronous }]
sites:
  - { id: site-1, name: First site, parts: [SQL1, SQL2] }
  - { id: site-2, name: Second site, parts: [SQL3] }
