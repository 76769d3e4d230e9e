- id: failure-detection
  title: Failure detection time
  question: How long does the cluster wait before it declares a node failed?
  description: >-
    A missing heartbeat can mean a failed node, a frozen node or a network fault. A short timeout
    speeds up failover but causes more unnecessary failovers.
  also: [timeout, heartbeat threshold, how long does failover take, false failover]
  terms: [heartbeat, failover, recovery-time-objective]
  simulations:
    - title: Freeze a node for longer than the heartbeat threshold
      link: /articles/votes/#heartbeat-thresholds
      subject: a Windows Server 2008 cluster
      product: windows-cluster
    - title: Freeze the primary replica
      link: /articles/why-did-my-availability-group-fail-over/
      subject: a SQL Server availability group
      product: sql-server-availability-group

- id: quorum
  title: Quorum
  question: Which nodes stay online in a network partition?
  description: >-
    Most products let only the side with a majority of the votes continue, but Keepalived and
    vSphere HA do not count votes. Redis Sentinel needs a majority to fail over but does not stop
    the old master, and a two-node Pacemaker cluster relies on fencing instead.
  also: [majority, votes, network partition]
  terms: [quorum, dynamic-quorum, partition]
  simulations:
    - title: Partition a cluster and count the votes
      link: /articles/votes/
      subject: a Windows Server failover cluster
      product: windows-cluster
    - title: Disconnect the two sites of a DAG
      link: /articles/database-availability-groups/#site-failure-and-split-brain
      subject: an Exchange DAG
      product: exchange-dag
    - title: Partition a cluster and count the votes
      link: /articles/votes/#quorum-simulator=etcd;nodes=first,first,second;witness=none;do=cut+link;step=0
      subject: etcd
      product: etcd
      productPageOnly: true
    - title: Partition a cluster and count the votes
      link: /articles/votes/#quorum-simulator=mongodb;nodes=first,first,second;witness=none;do=cut+link;step=0
      subject: MongoDB
      product: mongodb
      productPageOnly: true
    - title: Partition a cluster and count the votes
      link: /articles/votes/#quorum-simulator=pacemaker;nodes=first,first,second;witness=none;do=cut+link;step=0
      subject: Pacemaker
      product: pacemaker
      productPageOnly: true
    - title: Partition a cluster and count the votes
      link: /articles/votes/#quorum-simulator=patroni;nodes=first,first,second;witness=none;do=cut+link;step=0
      subject: Patroni with an etcd member on each node
      product: patroni
      productPageOnly: true

- id: two-nodes
  title: Two-node clusters
  question: Can a cluster of two nodes survive the loss of one?
  description: >-
    One of two nodes is not a majority, so most products need a third vote from a witness or
    another node.
  also: [two nodes, 2 nodes, two servers, witness, tiebreaker]
  terms: [witness, file-share-witness]
  simulations:
    - title: Lose one of two nodes, with and without a witness
      link: /articles/votes/#why-two-nodes-need-a-witness
      subject: a Windows Server failover cluster
      product: windows-cluster
    - title: Lose one of two replicas without a witness
      link: /articles/why-did-my-availability-group-fail-over/#two-nodes-without-a-witness
      subject: a SQL Server availability group
      product: sql-server-availability-group
    - title: Lose one of two nodes
      link: /articles/votes/#quorum-simulator=etcd;nodes=first,second;witness=none;do=power-off+NODE1;step=0
      subject: etcd
      product: etcd
      productPageOnly: true
    - title: Lose one of two nodes
      link: /articles/votes/#quorum-simulator=mongodb;nodes=first,second;witness=none;do=power-off+NODE1;step=0
      subject: MongoDB
      product: mongodb
      productPageOnly: true
    - title: Lose one of two nodes
      link: /articles/votes/#quorum-simulator=pacemaker;nodes=first,second;witness=none;do=power-off+NODE1;step=0
      subject: Pacemaker
      product: pacemaker
      productPageOnly: true
    - title: Lose one of two nodes
      link: /articles/votes/#quorum-simulator=patroni;nodes=first,second;witness=none;do=power-off+NODE1;step=0
      subject: Patroni with an etcd member on each node
      product: patroni
      productPageOnly: true

- id: fencing
  title: Fencing
  question: What stops the old primary from writing?
  description: >-
    An unreachable primary may still be running. Unless it stops itself, is powered off or loses
    access to the storage, a failover can cause split-brain.
  also: [split-brain, two primaries, two masters]
  terms: [fencing, split-brain, persistent-reservation]
  simulations:
    - title: Disconnect two nodes that can fence each other
      link: /articles/two-masters/#how-fencing-prevents-split-brain
      subject: Pacemaker
      product: pacemaker
    - title: Disconnect two nodes that share a virtual IP address
      link: /articles/two-masters/#failover-with-a-virtual-ip-address
      subject: Keepalived
      product: keepalived
    - title: Isolate the primary until its leader lock expires
      link: /articles/two-masters/#how-a-lease-stops-the-old-primary
      subject: Patroni
      product: patroni
    - title: Isolate the master
      link: /articles/two-masters/#why-a-majority-vote-cannot-stop-the-old-primary
      subject: Redis Sentinel
      product: redis-sentinel

- id: new-primary
  title: Choosing the new primary
  question: Which node takes over?
  description: >-
    The choice can depend on configured priorities, on which replica has the most recent data, or
    on both.
  also: [election, promotion, priority]
  terms: [active-manager, possible-owner]
  simulations:
    - title: Power off a server and follow best copy selection
      link: /articles/database-availability-groups/
      subject: an Exchange DAG
      product: exchange-dag

- id: client-reconnection
  title: Client reconnection
  question: How do clients find the new primary?
  description: >-
    The address can move with the service, a proxy can redirect connections, or the client library
    can look up the new primary.
  also: [connection string, driver, application, reconnect]
  terms: [gratuitous-arp]
  simulations:
    - title: Watch the network name and IP address move to another node
      link: /articles/single-copy-clusters/
      subject: an Exchange 2007 single copy cluster

- id: data-loss
  title: Data loss
  question: Can a failover lose acknowledged writes?
  description: >-
    Asynchronous replication can lose the writes that had not reached the new primary. Synchronous
    replication avoids this loss while a synchronised replica is available.
  also: [RPO, lost writes, lost transactions]
  terms: [data-loss, recovery-point-objective]
  simulations:
    - title: Fail over while the passive copy is behind
      link: /articles/cluster-continuous-replication/#lossy-failover-and-autodatabasemountdial
      subject: Exchange 2007 cluster continuous replication

- id: write-stalls
  title: Effect of a replica failure on writes
  question: How long does the primary wait for a failed replica?
  description: >-
    A primary that waits for a replica to acknowledge each write stalls when that replica fails,
    unless other replicas can acknowledge the write instead.
  also: [writes hang, commits blocked, synchronous replication]
  simulations:
    - title: Disconnect a synchronous secondary replica
      link: /articles/why-did-my-availability-group-fail-over/#session-timeout-error-35206
      subject: a SQL Server availability group
      product: sql-server-availability-group

- id: switchover
  title: Planned switchover
  question: How do you move the primary role to another node?
  description: >-
    In a switchover, the old primary is still available, so it can usually hand over without losing
    data. Redis Sentinel needs extra steps to avoid a loss.
  also: [manual failover, planned failover]
  terms: [switchover, planned-move]
  simulations:
    - title: Compare a planned handoff with a failover
      link: /articles/cluster-continuous-replication/#handoff-compared-with-failover
      subject: Exchange 2007 cluster continuous replication

- id: maintenance
  title: Maintenance
  question: How do you patch or restart one node safely?
  description: >-
    Work on one node at a time, and confirm that it has fully rejoined before you start on the next.
  also: [patching, rolling upgrade, update, reboot, drain]
  simulations:
    - title: Patch a two-node cluster
      link: /articles/patch-night/
      subject: a SQL Server availability group
      product: sql-server-availability-group

- id: quorum-loss
  title: Recovering from quorum loss
  question: How do you start the cluster after a power failure or the loss of most nodes?
  description: >-
    Starting the missing nodes is the safest recovery, although some products need a particular
    order or a manual step. Forcing a minority to run risks data loss and split-brain.
  also: [will not start, won't start, power outage, power cut, full shutdown, force quorum]
  terms: [forced-quorum]
  simulations:
    - title: Restart a cluster after a full shutdown
      link: /articles/starting-again/
      subject: a SQL Server availability group
      product: sql-server-availability-group
    - title: Restart a DAG in DAC mode
      link: /articles/database-availability-groups/#restarting-a-dag-in-dac-mode
      subject: an Exchange DAG
      product: exchange-dag

- id: rejoining
  title: How the old primary rejoins
  question: What happens when the old primary returns?
  description: >-
    The old primary may have writes that the new primary never received. Some products discard those
    writes automatically, and others wait for an administrator. With shared storage, the old node
    has no separate data.
  also: [divergence, failback, old master returns]
  terms: [failback, seeding]
  simulations:
    - title: Restart a failed node whose copy has diverged
      link: /articles/cluster-continuous-replication/#divergence-when-the-failed-node-returns
      subject: Exchange 2007 cluster continuous replication
    - title: Isolate the master, and then reconnect it
      link: /articles/two-masters/#why-a-majority-vote-cannot-stop-the-old-primary
      subject: Redis Sentinel
      product: redis-sentinel

- id: status
  title: Checking status
  question: How do you see which node is the primary and which nodes are behind?
  description: >-
    Check from more than one node if you can, because a partitioned node may report an outdated view
    of the cluster.
  also: [health, monitoring, replication lag]
  terms: [copy-queue-length, replay-queue-length]
  simulations:
    - title: Watch the copy queue grow on a slow link
      link: /articles/cluster-continuous-replication/#lossy-failover-and-autodatabasemountdial
      subject: Exchange 2007 cluster continuous replication
