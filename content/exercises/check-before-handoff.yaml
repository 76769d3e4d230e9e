title: Power work in 20 minutes
brief: >-
  In 20 minutes, electricians will cut the power to NODE1 for half an hour. NODE1 runs the mailbox server, EXMBX. A
  technician needs ten minutes for any work on the hardware. Keep mail running.
scenario: built-in/scc-base
hidden: [1m cut NODE2.public]
start: 10m
scheduled: [30m power-off NODE1, 60m power-on NODE1]
until: 90m
checks: [nodes, groups, interfaces, disks]
choices:
  - id: move
    label: Move both groups to NODE2
    takes: 2m
    do: [0s move EXMBX NODE2, 1m move ClusterGroup NODE2]
    explanation: >-
      A handoff succeeds only after NODE2’s public network cable is reconnected, and it must happen before the power
      cut. Without the cable, the IP address fails on NODE2 and EXMBX returns to NODE1.
  - id: online
    label: Bring EXMBX online
    takes: 1m
    do: [0s bring-online EXMBX]
    explanation: >-
      EXMBX can come online only on a running node that has a public network.
  - id: storage
    label: Have NODE2’s storage cable reconnected
    takes: 10m
    do: [10m mend NODE2.path-1]
    explanation: >-
      NODE2’s storage cable was not the fault.
  - id: network
    label: Have NODE2’s public network cable reconnected
    takes: 10m
    do: [10m mend NODE2.public]
    explanation: >-
      The repair lets NODE2 serve users, but it does not move EXMBX. If NODE1 still runs EXMBX when the power is cut,
      users suffer an unplanned failover.
  - id: resume
    label: Resume NODE2
    takes: 1m
    do: [0s resume-node NODE2]
    explanation: >-
      NODE2 was not paused.
  - id: restart
    label: Restart NODE2
    takes: 3m
    do: [0s restart NODE2]
    explanation: >-
      A restart does not reconnect a cable. It also moves any groups on NODE2 back to NODE1, and NODE2 cannot take over
      while it starts.
  - id: wait
    label: Wait
    takes: 10m
targets:
  - { label: Keep mail online when the power is cut, at: 20m, service: online }
  - outage: { atMost: 2m }
  - messagesLost: 0
hint: >-
  A node is Up as long as its heartbeats arrive on one network. To run the mailbox server, it also needs the shared
  disks and the network that clients use.
fault: >-
  NODE2’s public network cable was disconnected. Heartbeats still crossed the private network, so the cluster reported
  NODE2 as Up.
risk: >-
  A node that is Up can still be unable to run the mailbox server. A handoff to such a node interrupts users for
  nothing, and the wrong repair uses half of your 20 minutes.
solution:
  steps: [interfaces, network, move, groups]
  explanation: >-
    Checking the passive node first leaves time to repair it while NODE1 still serves users. The handoff is then the
    only downtime, because NODE1 is idle when its power is cut. On a real cluster, you move EXMBX with the
    Move-ClusteredMailboxServer cmdlet.
mistake:
  steps: [move, wait, wait, network, online]
  explanation: >-
    Without the cable, the IP address fails on NODE2 and EXMBX returns to NODE1. Mail comes back, so the move seems to
    have worked until the power is cut.
explainedIn: /articles/single-copy-clusters/#planned-handoff-compared-with-failover
