title: Availability group across two sites
version: 2
changes:
  2: A primary replica that is cut off no longer hears of a forced failover, so there can be two.
extends: ag-two-replicas
nodes: [{ id: SQL3 }]
replicas:
  - { node: SQL1 }
  - { node: SQL2 }
  - { node: SQL3, commits: asynchronous }
sites:
  - { id: site-1, name: First site, parts: [SQL1, SQL2] }
  - { id: site-2, name: Second site, parts: [SQL3] }
try:
  - id: lose-two
    label: Power off the first site, then force failover to SQL3
    do: [0s power-off SQL1, 0s power-off SQL2, 10m force-quorum SQL3, 11m force-failover SQL3.sql]
    expect: [{ at: 659s, service: down }, { at: 12m, service: online, owner: SQL3 }]
  - id: two-primaries
    label: Cut the link, then force failover while the first site runs
    do: [0s cut link, 10m force-quorum SQL3, 11m force-failover SQL3.sql]
    expect: [{ at: 12m, service: online, owner: SQL1 }]
