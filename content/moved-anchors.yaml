# yaml-language-server: $schema=../.editor/moved-anchors.schema.json
# Keeps links to renamed and moved sections working. Under an article's name, each line maps an old
# anchor to its new anchor or page. See /authors/links/.

cluster-continuous-replication:
  ask-ccr-return-few-logs-lost: divergence-when-the-failed-node-returns
  ask-ccr-handoff-move-it: handoff-compared-with-failover
  ask-ccr-dial-power-comes-back: lossy-failover-and-autodatabasemountdial
  two-servers-a-copy-each: why-ccr-has-two-servers-and-two-copies
  how-much-may-be-missing: lossy-failover-and-autodatabasemountdial
  the-polite-way-takes-longer: handoff-compared-with-failover
  the-server-that-comes-back: divergence-when-the-failed-node-returns
  two-buildings-and-a-broken-link: ccr-across-two-sites
  at-the-keyboard: managing-ccr
  what-this-article-left-out: limits-of-the-simulation
  where-the-idea-lives-now: modern-equivalents
  how-ccr-fails-over: why-ccr-has-two-servers-and-two-copies
  try-it-wait-or-force-the-mount: lossy-failover-and-autodatabasemountdial
  try-it-bring-node1-back: checking-the-copy-status-after-node1-returns

database-availability-groups:
  ask-dag-dac-one-away: restarting-a-dag-in-dac-mode
  ask-dag-two-sites-power-before-line: site-failure-and-split-brain
  ask-dag-disk-without-mbx3: the-limit-on-missing-logs
  the-preference-breaks-ties: best-copy-selection
  the-power-comes-back-before-the-link: site-failure-and-split-brain
  what-that-costs: restarting-a-dag-in-dac-mode
  late-on-purpose-until-it-hurries: lagged-copies-and-automatic-play-down
  at-the-keyboard: /articles/managing-database-availability-groups/
  what-this-article-left-out: limits-of-the-simulation
  where-the-idea-lives-now: related-technologies
  activate-a-copy-that-is-missing-logs: /articles/managing-database-availability-groups/#activate-a-copy-that-is-missing-logs
  enable-dac-mode: /articles/managing-database-availability-groups/#enable-dac-mode
  mount-databases-in-dac-mode-when-a-member-is-missing: /articles/managing-database-availability-groups/#mount-databases-in-dac-mode-when-a-member-is-missing
  perform-a-datacentre-switchover: /articles/managing-database-availability-groups/#perform-a-datacentre-switchover
  perform-a-datacentre-switchover-without-dac-mode: /articles/managing-database-availability-groups/#perform-a-datacentre-switchover-without-dac-mode
  switch-back-to-the-first-site: /articles/managing-database-availability-groups/#switch-back-to-the-first-site
  recover-a-mailbox-from-a-lagged-copy: /articles/managing-database-availability-groups/#recover-a-mailbox-from-a-lagged-copy
  resume-a-lagged-copy: /articles/managing-database-availability-groups/#resume-a-lagged-copy
  activate-a-lagged-copy: /articles/managing-database-availability-groups/#activate-a-lagged-copy
  block-automatic-activation-of-a-lagged-copy: /articles/managing-database-availability-groups/#block-automatic-activation-of-a-lagged-copy
  remove-a-copy-for-a-long-repair: /articles/managing-database-availability-groups/#remove-a-copy-for-a-long-repair
  user-content-fn-move: /articles/managing-database-availability-groups/#user-content-fn-move
  user-content-fn-weights: /articles/managing-database-availability-groups/#user-content-fn-weights
  user-content-fn-dismount: /articles/managing-database-availability-groups/#user-content-fn-dismount
  user-content-fn-remove: /articles/managing-database-availability-groups/#user-content-fn-remove
  user-content-fn-restore: /articles/managing-database-availability-groups/#user-content-fn-restore
  user-content-fn-rdb: /articles/managing-database-availability-groups/#user-content-fn-rdb
  user-content-fn-failback: /articles/managing-database-availability-groups/#user-content-fn-failback
  user-content-fnref-move: /articles/managing-database-availability-groups/#user-content-fnref-move
  user-content-fnref-move-2: /articles/managing-database-availability-groups/#user-content-fnref-move-2
  user-content-fnref-dac-3: /articles/managing-database-availability-groups/#user-content-fnref-dac
  user-content-fnref-consensus-2: /articles/managing-database-availability-groups/#user-content-fnref-consensus
  user-content-fnref-restore: /articles/managing-database-availability-groups/#user-content-fnref-restore
  user-content-fnref-site-2: /articles/managing-database-availability-groups/#user-content-fnref-site
  user-content-fnref-weights: /articles/managing-database-availability-groups/#user-content-fnref-weights
  user-content-fnref-site-3: /articles/managing-database-availability-groups/#user-content-fnref-site-2
  user-content-fnref-dismount: /articles/managing-database-availability-groups/#user-content-fnref-dismount
  user-content-fnref-failback: /articles/managing-database-availability-groups/#user-content-fnref-failback
  user-content-fnref-blocked-2: /articles/managing-database-availability-groups/#user-content-fnref-blocked
  user-content-fnref-rdb: /articles/managing-database-availability-groups/#user-content-fnref-rdb
  user-content-fnref-blocked-3: /articles/managing-database-availability-groups/#user-content-fnref-blocked-2
  user-content-fnref-room-2: /articles/managing-database-availability-groups/#user-content-fnref-room
  user-content-fnref-remove: /articles/managing-database-availability-groups/#user-content-fnref-remove

high-availability-fundamentals:
  ask-one-server-lose-the-database-disk: recovering-a-single-server-from-a-disk-failure
  ask-all-faults-scc-array-away: shared-storage-is-still-a-single-point-of-failure
  a-chain-of-things-that-must-all-work: single-points-of-failure
  repair-is-half-of-the-formula: recovering-a-single-server-from-a-disk-failure
  what-a-second-server-cannot-save: shared-storage-is-still-a-single-point-of-failure
  what-redundancy-means-precisely: calculating-availability-in-series-and-in-parallel
  how-many-nines-a-second-server-buys: how-much-downtime-a-second-server-prevents
  where-the-series-goes-from-here: next-steps
  what-this-article-left-out: redundancy-for-the-other-server-roles
  one-server-story-2: recovering-a-single-server-from-a-disk-failure
  one-server-story-3: recovering-a-single-server-from-a-disk-failure
  one-failure: protection
  one-failure-table: protection
  votes-4-second: /articles/votes/
  two-servers-are-not-enough: /articles/votes/#two-servers-are-not-enough
  what-a-witness-is-for: /articles/votes/#what-a-witness-is-for
  where-the-witness-should-stand: /articles/votes/#where-the-witness-should-stand
  why-four-are-no-better-than-three: /articles/votes/#why-four-are-no-better-than-three
  what-forcing-the-quorum-does: /articles/votes/#what-forcing-the-quorum-does
  two-sites-one-mailbox-server: /articles/votes/#two-sites-one-mailbox-server
  two-sites: /articles/votes/#two-sites
  two-sites-story: /articles/votes/#two-sites
  two-sites-story-2: /articles/votes/#two-sites
  two-sites-story-3: /articles/votes/#two-sites
  how-long-to-wait-for-a-silent-server: /articles/votes/#how-long-to-wait-for-a-silent-server
  three-nodes: /articles/votes/#three-nodes
  three-nodes-story: /articles/votes/#three-nodes
  do-other-products-vote-too: /articles/votes/#do-other-products-vote-too

local-continuous-replication:
  disk-failures: try-it-fail-the-database-disk-or-the-log-disk
  disk-failures-table: try-it-fail-the-database-disk-or-the-log-disk
  the-same-logs-twice: how-log-shipping-and-replay-work
  how-the-copy-is-made: how-log-shipping-and-replay-work
  which-disk-is-the-expensive-one: try-it-fail-the-database-disk-or-the-log-disk
  when-the-database-disk-dies: try-it-fail-the-database-disk-or-the-log-disk
  why-nobody-activates-it-but-you: why-activation-is-manual
  a-quiet-night: log-shipping-on-an-idle-server
  what-a-queue-of-0-does-not-say: log-shipping-on-an-idle-server
  the-copy-that-is-initializing-all-night: why-the-copy-status-can-stay-at-initializing
  lcr-night-story-2: why-the-copy-status-can-stay-at-initializing
  what-a-suspended-copy-costs: data-loss-while-replication-is-suspended
  a-page-that-rots-a-mailbox-that-is-deleted: database-corruption-and-accidental-deletion
  what-the-copy-copies-too: database-corruption-and-accidental-deletion
  the-server-that-takes-both-copies-with-it: what-lcr-does-not-protect-against
  what-a-second-disk-could-not-do: what-lcr-does-not-protect-against
  one-server-power: what-lcr-does-not-protect-against
  one-server-power-story: what-lcr-does-not-protect-against
  one-server-power-story-2: what-lcr-does-not-protect-against
  lcr-damage-story-3: what-lcr-does-not-protect-against
  lcr-damage-story-4: what-lcr-does-not-protect-against
  lcr-damage-story-5: what-lcr-does-not-protect-against
  enable-lcr-in-the-exchange-management-console: /articles/managing-local-continuous-replication/#enable-lcr-in-the-exchange-management-console
  enable-lcr-in-the-exchange-management-shell: /articles/managing-local-continuous-replication/#enable-lcr-in-the-exchange-management-shell
  monitoring-copy-status-and-queues: /articles/managing-local-continuous-replication/#monitoring-copy-status-and-queues
  activating-the-passive-copy: /articles/managing-local-continuous-replication/#activating-the-passive-copy
  activate-the-copy-in-its-current-location: /articles/managing-local-continuous-replication/#activate-the-copy-in-its-current-location
  suspending-and-reseeding: /articles/managing-local-continuous-replication/#suspending-and-reseeding
  suspend-and-resume-replication: /articles/managing-local-continuous-replication/#suspend-and-resume-replication
  reseed-the-passive-copy: /articles/managing-local-continuous-replication/#reseed-the-passive-copy
  ask-lcr-suspend-and-resume: data-loss-while-replication-is-suspended
  ask-lcr-night-one-message: log-shipping-on-an-idle-server
  ask-lcr-damage-mailbox-is-purged: database-corruption-and-accidental-deletion
  at-the-keyboard: /articles/managing-local-continuous-replication/#monitoring-copy-status-and-queues
  what-it-costs: requirements
  what-this-article-left-out: requirements
  the-same-faults-other-designs: when-to-choose-lcr
  the-same-four-faults-three-designs: when-to-choose-lcr
  where-the-idea-lives-now: modern-equivalents

nothing-is-broken:
  ask-computer-object-deleted-patch-night: a-computer-object-is-deleted
  ask-share-back-unnoticed-passive-server-shuts-down: a-file-share-witness-is-briefly-unavailable
  the-disk-that-fills-on-a-sunday: a-log-disk-fills-up
  the-share-that-came-back: a-file-share-witness-is-briefly-unavailable
  the-share-that-came-back-without-its-vote: a-file-share-witness-is-briefly-unavailable
  the-object-that-somebody-tidied-away: a-computer-object-is-deleted
  what-they-have-in-common: how-to-find-latent-faults-early
  what-this-article-left-out: other-latent-faults

patch-night:
  ask-failback-back-at-noon: when-a-node-returns-from-maintenance
  ask-patch-forgotten-forgotten: pausing-draining-and-stopping-a-node
  why-did-the-healthy-server-stop: how-a-driver-update-causes-quorum-loss
  which-server-first: which-node-to-patch-first
  does-a-pause-empty-a-server: pausing-draining-and-stopping-a-node
  does-the-work-come-back-by-itself: when-a-node-returns-from-maintenance
  what-does-exchanges-maintenance-script-do: patching-an-exchange-dag-member
  what-to-look-at-before-the-second-server: checks-before-you-patch-each-node
  at-the-keyboard: patching-a-sql-server-availability-group
  an-availability-group: patching-a-sql-server-availability-group
  file-servers-and-virtual-machines: patching-a-file-server-or-hyper-v-node
  exchange: patching-an-exchange-dag-member
  what-this-article-left-out: related-maintenance-tasks
  where-the-idea-lives-now: related-maintenance-tasks

setting-up-a-single-copy-cluster:
  before-you-begin: prerequisites
  installation-phases: installation-checklist
  the-order-of-the-work: installation-checklist
  set-up-pictures: configure-the-networks
  set-up-story-2: test-handoff-and-failover
  networks-two-lists-opposite-orders: configure-the-networks
  disks-and-quorum: prepare-shared-storage
  the-wizard-page-by-page: install-the-active-node
  what-set-up-did-not-say: add-disk-dependencies
  the-same-typed: install-from-the-command-line
  there-and-back: test-handoff-and-failover
  every-choice-and-what-comes-of-it: installation-choices-and-their-results
  a-checklist-to-print: installation-checklist
  what-has-stayed-the-same: disk-dependencies-in-sql-server-and-pacemaker
  what-this-article-left-out: the-example-cluster
  where-the-idea-lives-now: disk-dependencies-in-sql-server-and-pacemaker

single-copy-clusters:
  where-the-seconds-went: failover-step-by-step
  the-same-move-announced: planned-handoff-compared-with-failover
  what-a-single-copy-cluster-is: how-a-single-copy-cluster-works
  resources-and-who-needs-whom: resources-groups-and-dependencies
  the-heartbeat-is-not-the-node: heartbeats-and-cluster-networks
  ask-scc-heartbeat-cut-the-heartbeat: public-and-private-networks
  quorum-who-may-act-when-nobody-can-ask: how-the-quorum-disk-prevents-split-brain
  one-array: shared-storage-is-a-single-point-of-failure
  redundancy-around-it: redundant-storage-networks-and-power
  no-second-copy-no-easier-backups: scc-compared-with-lcr-and-ccr
  editions-and-roles: requirements
  where-the-idea-lives-now: modern-equivalents
  what-this-article-left-out: limits-of-the-simulations
  try-it-partition-the-cluster: /articles/inside-a-single-copy-cluster/#try-it-partition-the-cluster
  scc-split: /articles/inside-a-single-copy-cluster/#scc-split
  scc-split-story: /articles/inside-a-single-copy-cluster/#scc-split-story
  scc-split-story-2: /articles/inside-a-single-copy-cluster/#scc-split-story-2
  health-checks-looksalive-and-isalive: /articles/inside-a-single-copy-cluster/#health-checks-looksalive-and-isalive
  when-a-resource-fails-and-not-a-node: /articles/inside-a-single-copy-cluster/#health-checks-looksalive-and-isalive
  when-a-resource-fails-not-a-node: /articles/inside-a-single-copy-cluster/#health-checks-looksalive-and-isalive
  scc-two-nodes-story-2: scc-failover-story-2
  scc-two-nodes-story-3: /articles/inside-a-single-copy-cluster/#health-checks-looksalive-and-isalive
  scc-heartbeat-story-2: /articles/inside-a-single-copy-cluster/#health-checks-looksalive-and-isalive
  scc-resources-story-2: /articles/inside-a-single-copy-cluster/#health-checks-looksalive-and-isalive
  scc-resources-story-3: /articles/inside-a-single-copy-cluster/#health-checks-looksalive-and-isalive
  activepassive-compared-with-activeactive: /articles/inside-a-single-copy-cluster/#activepassive-compared-with-activeactive
  when-to-evict-a-node: /articles/inside-a-single-copy-cluster/#when-to-evict-a-node

standby-continuous-replication:
  ask-scr-force-with-force: when-to-use-the-force-parameter
  ask-scr-purge-a-mailbox: how-replay-lag-works
  a-day-behind-and-nothing-missing: how-replay-lag-works
  stop-it-in-time: using-the-lag-to-recover-a-mailbox
  never-less-than-fifty: the-minimum-lag-of-50-logs
  when-the-office-burns: recovering-from-a-site-failure
  a-switch-called-force: when-to-use-the-force-parameter
  at-the-keyboard: managing-scr
  five-designs-looking-back: the-exchange-2007-designs-compared
  what-this-article-left-out: limits-of-the-simulation
  where-the-idea-lives-now: modern-equivalents

starting-again:
  why-are-two-of-three-too-few: dynamic-quorum-and-the-last-node
  what-does-it-cost-to-force-it: data-loss-after-a-forced-start
  what-starts-by-itself-and-what-waits-for-you: restart-behaviour-by-product
  etcd-two-of-three-members-are-dead: /articles/recovering-etcd-patroni-and-redis-sentinel/#etcd-lost-quorum
  patroni-my-wal-position-exceeds-maximum-replication-lag: /articles/recovering-etcd-patroni-and-redis-sentinel/#patroni-has-no-leader
  redis-sentinel-why-is-no-replica-promoted: /articles/recovering-etcd-patroni-and-redis-sentinel/#redis-sentinel-does-not-promote-a-replica
  after-a-power-cut-of-the-whole-building: start-up-order-after-a-power-failure
  at-the-keyboard: shutting-down-a-windows-cluster
  what-this-article-left-out: summary
  where-the-idea-lives-now: summary

two-masters:
  ask-nobody: keepalived-failover-without-fencing
  switch-the-other-off: pacemaker-fencing-with-stonith
  a-lease-that-ends-by-itself: patroni-a-leader-lease-and-a-watchdog
  let-others-decide: redis-sentinel-failover-by-majority-vote
  whose-writes-are-thrown-away: recovering-from-split-brain
  at-the-keyboard: recommended-settings
  what-this-article-left-out: summary
  where-the-idea-lives-now: summary

votes:
  ask-three-nodes-stands-still: heartbeat-thresholds
  ask-two-sites-lose-the-first-site: downtime-after-a-site-failure
  votes-4-second: how-quorum-prevents-split-brain
  two-servers-are-not-enough: why-two-nodes-need-a-witness
  where-the-witness-should-stand: where-to-place-the-witness
  what-a-witness-is-for: disk-file-share-and-cloud-witnesses
  why-four-are-no-better-than-three: dynamic-quorum-and-dynamic-witness
  what-forcing-the-quorum-does: forced-quorum-and-the-risk-of-split-brain
  who-has-a-vote-at-the-keyboard: checking-which-nodes-have-a-vote
  do-other-products-vote-too: quorum-in-etcd-patroni-mongodb-and-pacemaker
  two-sites-one-mailbox-server: downtime-after-a-site-failure
  how-long-to-wait-for-a-silent-server: heartbeat-thresholds

why-did-my-availability-group-fail-over:
  ask-ag-no-witness-lose-the-voter: two-nodes-without-a-witness
  ask-ag-two-replicas-fail-twice: repeated-failures
  ask-ag-silent-secondary-silent-secondary: session-timeout-error-35206
  find-your-error: look-up-an-error-or-event-id
  twenty-seconds-are-five-to-ten: lease-timeout-error-19407
  twenty-seconds-are-nine: lease-timeout-error-19407
  synchronous-until-it-is-not: session-timeout-error-35206
  the-second-failure: repeated-failures
  the-server-that-you-did-not-need: two-nodes-without-a-witness
  a-second-site: disaster-recovery-in-a-second-site
  at-the-keyboard: checking-the-timeout-settings
  what-this-article-left-out: limits-of-the-simulation
  where-the-idea-lives-now: lease-timeout-error-19407
