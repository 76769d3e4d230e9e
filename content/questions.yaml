# The questions that each section answers. Search matches them, and shows the match in the result.

/articles/high-availability-fundamentals/:
  - What is high availability?
/articles/high-availability-fundamentals/#recovering-a-single-server-from-a-disk-failure:
  - How long does it take to restore mail from a backup after a disk dies?
/articles/high-availability-fundamentals/#single-points-of-failure:
  - What is a single point of failure?
  - How do I remove a single point of failure?
  - Which parts can take the whole service down?
/articles/high-availability-fundamentals/#redundancy-and-failover:
  - What is failover?
  - Does a cluster mean zero downtime?
  - Will a second server keep mail running?
/articles/high-availability-fundamentals/#spare-servers-copies-and-backups:
  - Should I buy a second server or a second set of disks?
/articles/high-availability-fundamentals/#high-availability-disaster-recovery-and-backup:
  - Do I still need backups if I have replication or a cluster?
  - Does replication replace backups?
  - What is the difference between high availability and disaster recovery?
  - What protects us if the building burns down?
/articles/high-availability-fundamentals/#setting-targets-rto-rpo-and-slas:
  - What is the difference between RTO and RPO?
  - Does planned maintenance count as downtime?
  - How much data can we afford to lose?
  - How quickly must the service be back?
/articles/high-availability-fundamentals/#measuring-availability-nines-mtbf-and-mttr:
  - How much downtime does 99.9%, 99.99% or five nines allow?
  - How many nines?
  - How do I calculate uptime?
  - What is downtime?
/articles/high-availability-fundamentals/#calculating-availability-in-series-and-in-parallel:
  - How much availability does adding a second server give?
  - What is the combined SLA?
  - How do I add up or multiply SLAs?
  - What is the total SLA of dependent services?
  - What is the combined uptime?
  - How much uptime do two or three copies give?
  - What is the end-to-end availability?
/articles/high-availability-fundamentals/#why-average-downtime-is-misleading:
  - Why was our downtime this year so much worse than the estimate?
/articles/high-availability-fundamentals/#high-availability-options-in-exchange-2007:
  - What is the difference between LCR, SCC, CCR and SCR?
  - Is Exchange 2007 still supported?
/articles/high-availability-fundamentals/#redundancy-for-the-other-server-roles:
  - How do I make webmail (OWA), Client Access or Hub Transport highly available?

/articles/votes/:
  - What is quorum?
  - Why does a cluster need quorum?
/articles/votes/#how-quorum-prevents-split-brain:
  - What is split-brain?
  - How is split-brain prevented?
  - What happens when the servers cannot talk to each other?
/articles/votes/#why-two-nodes-need-a-witness:
  - Are two servers enough, or do I need a third?
  - Why do I need a witness?
/articles/votes/#disk-file-share-and-cloud-witnesses:
  - What happens if the witness goes down?
  - Why should a cluster have an odd number of votes?
  - Which types of witness are there?
/articles/votes/#where-to-place-the-witness:
  - Where should I put the witness?
  - Can a domain controller host the witness?
/articles/votes/#dynamic-quorum-and-dynamic-witness:
  - How many nodes can fail before the cluster stops?
/articles/votes/#forced-quorum-and-the-risk-of-split-brain:
  - Is it safe to force quorum?
/articles/votes/#downtime-after-a-site-failure:
  - What happens if a whole datacentre goes down?
/articles/votes/#heartbeat-thresholds:
  - How does the cluster know that a server is dead?
/articles/votes/#changing-the-heartbeat-thresholds:
  - How do I stop brief network interruptions from causing failovers?

/articles/local-continuous-replication/:
  - What is LCR?
/articles/local-continuous-replication/#how-log-shipping-and-replay-work:
  - How is the second copy kept up to date?
/articles/local-continuous-replication/#when-is-a-change-safe:
  - When is a new message or a saved draft protected?
/articles/local-continuous-replication/#the-two-queues-and-data-at-risk:
  - How far behind is the passive copy?
/articles/local-continuous-replication/#try-it-fail-the-database-disk-or-the-log-disk:
  - What happens with LCR when a disk dies?
/articles/local-continuous-replication/#data-loss-and-the-transport-dumpster:
  - Can LCR lose email?
/articles/local-continuous-replication/#why-activation-is-manual:
  - Does LCR fail over automatically?
/articles/local-continuous-replication/#log-shipping-on-an-idle-server:
  - Why is nothing copied at night, when the server is quiet?
/articles/local-continuous-replication/#data-loss-while-replication-is-suspended:
  - What if I forgot to turn replication back on?
  - Why does the log disk fill up while replication is paused?
/articles/local-continuous-replication/#database-corruption-and-accidental-deletion:
  - Are corruption and accidental deletions copied to the replica?
  - Can I get a deleted mailbox back from the LCR copy?
/articles/local-continuous-replication/#what-lcr-does-not-protect-against:
  - Does LCR help if the whole server dies?
/articles/local-continuous-replication/#when-to-choose-lcr:
  - When should I use LCR?
/articles/local-continuous-replication/#backing-up-the-passive-copy:
  - How do I stop backups from slowing down the mail server?
/articles/local-continuous-replication/#on-call-exercises:
  - Where can I practise recovering a database that is down?
/articles/local-continuous-replication/#requirements:
  - What hardware and how much disk space does LCR need?
  - How big must the disk for the passive copy be?
  - Can a storage group with LCR hold two or more databases?
  - Can I use LCR for public folders?
/articles/local-continuous-replication/#enabling-lcr:
  - What is involved in adding LCR to a server?
/articles/local-continuous-replication/#why-the-copy-status-can-stay-at-initializing:
  - Why is the copy stuck at Initializing overnight?
/articles/local-continuous-replication/#recovering-data-after-the-logs-are-lost:
  - Can I get anything out of the old database file without its logs?
/articles/local-continuous-replication/#modern-equivalents:
  - What replaced LCR?

/articles/managing-local-continuous-replication/#before-you-begin:
  - Which permissions or rights do I need to manage LCR?
  - Can the LCR copy be on a USB drive?
/articles/managing-local-continuous-replication/#creating-the-passive-copy:
  - How do I make a second copy of a mailbox database?
/articles/managing-local-continuous-replication/#enable-lcr-in-the-exchange-management-console:
  - How do I turn on LCR with the wizard, without PowerShell?
/articles/managing-local-continuous-replication/#enable-lcr-in-the-exchange-management-shell:
  - How do I set up, turn on or turn off LCR?
/articles/managing-local-continuous-replication/#monitoring-copy-status-and-queues:
  - How do I check that LCR replication is healthy?
  - Why does the copy queue keep growing?
/articles/managing-local-continuous-replication/#check-the-passive-copy-for-damage:
  - Why is the passive copy in the dirty shutdown state?
  - How do I check that the copy is not corrupt?
/articles/managing-local-continuous-replication/#activating-the-passive-copy:
  - How do I switch to the LCR copy?
  - The database disk has died, so how do I get mail running from the copy?
/articles/managing-local-continuous-replication/#activate-the-copy-in-its-current-location:
  - How do I use the LCR copy if I cannot change the drive letters?
  - How do I use the LCR copy if the drives have other data on them?
/articles/managing-local-continuous-replication/#if-logs-are-lost-or-the-database-does-not-mount:
  - What if mail is missing after I switch to the copy?
  - What if the copy will not mount after activation?
/articles/managing-local-continuous-replication/#suspending-and-reseeding:
  - Are users affected while I work on the LCR copy?
/articles/managing-local-continuous-replication/#suspend-and-resume-replication:
  - How do I pause LCR to work on the copy’s disks?
/articles/managing-local-continuous-replication/#reseed-the-passive-copy:
  - How do I rebuild a broken LCR copy?
  - What do I do after I replace or swap the disk that holds the copy?

/articles/single-copy-clusters/:
  - What is a single copy cluster (SCC)?
/articles/single-copy-clusters/#how-a-single-copy-cluster-works:
  - How do clients find the new server after a failover?
  - Is a failover cluster the same as load balancing?
  - Do I have to reconfigure Outlook after a failover?
/articles/single-copy-clusters/#failover-step-by-step:
  - How long does a failover take?
  - What happens when the active server crashes?
  - How long is Outlook offline in a failover?
  - What happens to incoming email while the server is down?
/articles/single-copy-clusters/#planned-handoff-compared-with-failover:
  - What is the difference between a planned switchover and a failover?
  - How long are users disconnected when I move the mailbox server for maintenance?
/articles/single-copy-clusters/#heartbeats-and-cluster-networks:
  - Why does a cluster wait before it fails over?
  - Why does the cluster wait before it takes over?
/articles/single-copy-clusters/#public-and-private-networks:
  - What happens if the heartbeat network fails?
/articles/single-copy-clusters/#how-the-quorum-disk-prevents-split-brain:
  - What stops two servers from writing to the same disk?
/articles/single-copy-clusters/#arbitration-step-by-step:
  - How do the servers decide which one gets the quorum disk?
/articles/single-copy-clusters/#resources-groups-and-dependencies:
  - In what order do the disks, services and database start?
/articles/single-copy-clusters/#shared-storage-is-a-single-point-of-failure:
  - What happens if the SAN or shared storage fails?
/articles/single-copy-clusters/#redundant-storage-networks-and-power:
  - Do I need two switches, two storage paths and two power supplies?
/articles/single-copy-clusters/#scc-compared-with-lcr-and-ccr:
  - What is the difference between LCR and SCC?
/articles/single-copy-clusters/#on-call-exercises:
  - Where can I practise diagnosing a cluster outage?
/articles/single-copy-clusters/#requirements:
  - What do I need for an SCC?
  - How many nodes can an SCC have?
/articles/single-copy-clusters/#modern-equivalents:
  - What replaced SCC?
/articles/single-copy-clusters/#limits-of-the-simulations:
  - How realistic are the cluster simulations?

/articles/inside-a-single-copy-cluster/#try-it-partition-the-cluster:
  - Which server keeps running if the link between the two is cut?
/articles/inside-a-single-copy-cluster/#health-checks-looksalive-and-isalive:
  - What happens if the service crashes but the server stays up?
/articles/inside-a-single-copy-cluster/#restart-and-failover-limits:
  - Why does a service keep restarting instead of moving to the other server?
  - Why has the group stopped failing over?
/articles/inside-a-single-copy-cluster/#disks-that-are-missing-from-the-group:
  - Why did the disks stay on the old node?
/articles/inside-a-single-copy-cluster/#activepassive-compared-with-activeactive:
  - What is the difference between active/active and active/passive?
/articles/inside-a-single-copy-cluster/#when-to-evict-a-node:
  - Should I remove a broken server from the cluster?

/articles/setting-up-a-single-copy-cluster/:
  - How do I set up an Exchange 2007 cluster?
/articles/setting-up-a-single-copy-cluster/#the-example-cluster:
  - How many names, IP addresses and disks does a two-node cluster need?
/articles/setting-up-a-single-copy-cluster/#prerequisites:
  - Do the servers have to be identical?
  - Do both servers need the same hardware?
  - Which permissions or rights do I need to install the cluster?
/articles/setting-up-a-single-copy-cluster/#configure-the-networks:
  - Which network card goes first?
  - How do I set up the heartbeat adapter?
/articles/setting-up-a-single-copy-cluster/#prepare-shared-storage:
  - Can both servers be on while I format the shared disks?
  - How big should the quorum disk be?
/articles/setting-up-a-single-copy-cluster/#create-the-failover-cluster:
  - How do I join two servers into a Windows cluster?
/articles/setting-up-a-single-copy-cluster/#install-the-active-node:
  - How do I install Exchange on the first server?
/articles/setting-up-a-single-copy-cluster/#install-with-the-setup-wizard:
  - Which options do I pick in the Exchange Setup wizard?
/articles/setting-up-a-single-copy-cluster/#install-from-the-command-line:
  - How do I script an unattended cluster installation?
  - Where is Setup.com?
/articles/setting-up-a-single-copy-cluster/#install-the-passive-node:
  - What do I install on the second server so that it can take over?
/articles/setting-up-a-single-copy-cluster/#add-disk-dependencies:
  - How do I make the disks move with the mailbox server?
/articles/setting-up-a-single-copy-cluster/#move-the-transaction-logs-to-the-log-disk:
  - Why are the logs on the same drive as the database?
/articles/setting-up-a-single-copy-cluster/#test-handoff-and-failover:
  - How do I test failover?
  - How do I prove that the cluster works before it goes live?
/articles/setting-up-a-single-copy-cluster/#common-mistakes:
  - Why will the database not mount after I move it to the other node?
/articles/setting-up-a-single-copy-cluster/#downtime-caused-by-each-mistake:
  - Which test reveals a badly installed cluster?
/articles/setting-up-a-single-copy-cluster/#installation-choices-and-their-results:
  - Is my cluster configuration supported?
/articles/setting-up-a-single-copy-cluster/#installation-checklist:
  - In what order do I build the cluster?
/articles/setting-up-a-single-copy-cluster/#disk-dependencies-in-sql-server-and-pacemaker:
  - Why can SQL Server not see its disk after a failover?
/articles/setting-up-a-single-copy-cluster/#exercise-install-and-test-a-cluster:
  - Can I practise installing a cluster without hardware?

/articles/cluster-continuous-replication/:
  - Can I build a cluster without shared storage?
/articles/cluster-continuous-replication/#divergence-when-the-failed-node-returns:
  - What happens when the failed CCR server comes back?

/articles/database-availability-groups/:
  - How many servers can a DAG have?
/articles/database-availability-groups/#restarting-a-dag-in-dac-mode:
  - Why does a DAG not mount its databases while one server is down?

/symptoms/#passive-copy-failed:
  - Why has my LCR copy failed?
  - Why has my CCR copy failed?
  - Why has my SCR copy failed?
  - Why has my DAG copy failed?
/symptoms/#moved-and-not-mounted:
  - Why won’t my database mount?
/symptoms/#event-mount-failed:
  - Why am I unable to mount a database?
  - Why can’t I mount the store?
  - What if I cannot mount a database?
/symptoms/#cause-bugcheck:
  - What caused the BSOD?

/products/#data-loss:
  - Will I lose data in a failover?

/articles/patch-night/:
  - How do I patch or reboot a cluster while the service stays online?
/articles/patch-night/#related-maintenance-tasks:
  - How do I install an Exchange service pack on a cluster?
/articles/patch-night/#when-a-node-returns-from-maintenance:
  - Does the service fail back automatically?

/articles/starting-again/#start-up-order-after-a-power-failure:
  - How do I restart a cluster after a power outage?
/articles/starting-again/#forcing-quorum:
  - What do I do when the cluster has lost quorum?

/articles/two-masters/#pacemaker-fencing-with-stonith:
  - How does fencing work?
/articles/two-masters/#why-you-should-not-disable-fencing:
  - Why do I need fencing?
/articles/two-masters/#configuring-patroni:
  - How do I set up automatic Postgres failover with Patroni?
/articles/two-masters/#recovering-from-split-brain:
  - How do I recover when both servers became primary?

/articles/recovering-etcd-patroni-and-redis-sentinel/#patroni-has-no-leader:
  - Why did Postgres failover not happen?

/articles/nothing-is-broken/:
  - Why can a failover fail in a cluster that looks healthy?
/articles/nothing-is-broken/#how-to-find-latent-faults-early:
  - What should I monitor?
  - How often should I test failover?

/articles/why-did-my-availability-group-fail-over/#recovering-a-group-in-the-resolving-state:
  - What do I do if my availability group is resolving?

/articles/why-did-my-availability-group-fail-over/#what-applications-must-do-during-a-failover:
  - What happens to users and open connections during a failover?

/which-one/#needs:
  - Which high availability design should I choose?
