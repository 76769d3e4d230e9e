title: Exchange Server 2007 high availability
description: High availability means keeping a service running when a component fails. Learn the ways to protect a mail server, and which failures each design cannot survive.
parts:
  - title: High availability fundamentals
    description: Uptime, redundancy and failover, starting from one server.
  - title: Local continuous replication
    short: LCR
    description: One server keeps a second copy of the database on separate disks.
  - title: Single copy clusters
    short: SCC
    description: Two servers share one copy of the database.
  - title: Cluster continuous replication
    short: CCR
    description: Two servers each keep their own copy of the database.
  - title: Standby continuous replication
    short: SCR
    description: A standby server, usually at another site, keeps a delayed copy.
next:
  title: Modern clusters
  description: See how today’s clusters use the same ideas, starting with quorum.
  url: /series/modern-clusters/
