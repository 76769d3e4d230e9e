/** Questions that readers ask about the compared products, and the section that answers each. */
export const PRODUCT_QUESTIONS: readonly (readonly [question: string, section: string])[] = [
  ['proxmox two nodes one restarts', 'proxmox/#two-nodes'],
  ['sentinel master changed do I need a new client', 'redis-sentinel/#client-reconnection'],
  ['etcd leader keeps changing', 'etcd/#failure-detection'],
  ['patroni how long does the primary wait', 'patroni/#write-stalls'],
  ["galera won't start after power failure", 'galera/#quorum-loss'],
  ['vSphere restarted VMs although hosts were running', 'vsphere-ha/#failure-detection'],
];
