# What articles can be tagged with: `id` as articles write it, `slug` as addresses write it.
- id: SCC
  slug: scc
  title: SCC
  description: In a single copy cluster (SCC), the nodes share one copy of the database on shared storage.
- id: LCR
  slug: lcr
  title: LCR
  description: With local continuous replication (LCR), one server keeps a second copy of its database on separate disks.
- id: CCR
  slug: ccr
  title: CCR
  description: With cluster continuous replication (CCR), two cluster nodes each keep their own copy of the database.
- id: SCR
  slug: scr
  title: SCR
  description: With standby continuous replication (SCR), a standby server keeps a delayed copy of the database for disaster recovery.
- id: High availability
  slug: high-availability
  title: High availability
  description: How to keep a service available to users when a component fails.
- id: Clustering
  slug: clustering
  title: Clustering
  description: How cluster nodes agree on which node runs a service, and what happens when they lose contact.
- id: Replication
  slug: replication
  title: Replication
  description: How database copies are kept up to date, and how replication lag affects data loss.
- id: Backup
  slug: backup
  title: Backup
  description: How backups protect data, and how long a restore takes.
- id: Exchange 2007
  slug: exchange-2007
  title: Exchange 2007
  description: High availability and disaster recovery in Exchange Server 2007.
- id: SQL Server
  slug: sql-server
  title: SQL Server
  description: SQL Server Always On availability groups and the Windows failover clusters that they run on.
