title: Modern clusters
description: Learn how today’s clusters decide which server stays online, and how to patch and restart them safely.
parts:
  - title: Quorum
    description: Votes decide which nodes stay online when the network splits.
    picture: quorum
  - title: Split-brain and fencing
    description: How keepalived, Pacemaker, Patroni and Redis Sentinel respond to a broken link.
    picture: split-brain
  - title: SQL Server availability groups
    description: Four timeouts, and which of them causes a failover.
    picture: timeouts
  - title: Database availability groups
    short: DAGs
    description: Exchange fails over each mailbox database to its best copy.
    picture: database-copies
  - title: Patching a cluster
    description: Which node to patch first, and what can still cause an outage.
    picture: patching
  - title: Restarting a cluster
    description: Which node to start first after a full shutdown.
    picture: restart
next:
  title: Test a cluster in the playground
  description: Choose a design or describe your own cluster, and see which failures it survives.
  url: /playground/
