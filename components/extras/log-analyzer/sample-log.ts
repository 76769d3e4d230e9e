export const SAMPLE_LOG_FRAGMENT = '#log=sample';

/** An invented System log, in which a node fails while the witness is unavailable. */
export const SAMPLE_LOG = `TimeCreated,MachineName,ProviderName,Id,Message
2026-09-14 03:58:02,NODE1,FailoverClustering,1562,File share witness resource 'Witness' failed a periodic health check.
2026-09-14 04:05:11,NODE1,FailoverClustering,1135,Cluster node 'NODE2' was removed from the active failover cluster membership.
2026-09-14 04:05:19,NODE1,FailoverClustering,1177,The Cluster service is shutting down because quorum was lost.`;
