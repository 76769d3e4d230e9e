// The actions as the author guide and editors describe them. The player does not load this text.
import { actionDefinitionsOf, type ClusterComponentKind } from '#model';

/**
 * Descriptions by example. Each example must work in a built-in scenario. A verb that several
 * subsystems define has one entry for each, in the order of the subsystems.
 */
const DESCRIPTIONS: Readonly<Record<string, string>> = {
  'power-off NODE1': 'Powers off a server immediately, without a clean shutdown.',
  'power-on NODE1': 'Powers on a server, which then starts its operating system.',
  'hang NODE1': 'Freezes a whole server, as can happen when a driver hangs.',
  'hang SQL1.sql': 'Freezes the SQL Server process on a node, as "hang-service" does.',
  'wake NODE1': 'Unfreezes a server, which then continues from where it stopped.',
  'wake SQL1.sql': 'Resumes a SQL Server instance that is frozen or stalled.',
  'cut NODE1.public':
    'Disconnects a network, switch, network cable, storage path or link between sites.',
  'mend private':
    'Repairs a network, switch, cable, storage path or link between sites. Also unblocks its traffic and removes any packet loss or delay.',
  'firewall private':
    'Blocks heartbeats on a network, a cable or the link between two sites. Other traffic is not affected.',
  'isolate NODE1.public':
    'Blocks all traffic on a network, on one node’s connection to a network, or on the link between two sites. The affected network adapters still show as connected.',
  'lose private 30%':
    'Drops a percentage of the heartbeats on a network or on the link between two sites.',
  'delay private 2s':
    'Adds latency to a network or to the link between two sites, so that heartbeat replies arrive late.',
  'fail array': 'Simulates the failure of the component.',
  'fail DB1.MBX1': 'Simulates the failure of the disk that holds a database copy and its logs.',
  'repair array': 'Repairs or replaces a failed component.',
  'repair information-store':
    'Clears a fault that the "refuse" action applied, so that the resource, cluster service or replica can start or connect again.',
  'repair DB1.MBX1':
    'Replaces the failed disk of a copy with an empty disk. Then reseed the copy or, if every copy is lost, restore a backup to the active copy.',
  'refuse information-store hangs NODE2':
    'Prevents a resource or the cluster service from starting, or prevents a replica from connecting. You can apply the fault to one node or to all nodes.',
  'dirty E': 'Marks a disk as dirty, so that Chkdsk runs the next time the disk is brought online.',
  'shut-down NODE1': 'Shuts down a server cleanly and leaves it powered off.',
  'restart NODE1': 'Shuts down a server cleanly and starts it again.',
  'crash information-store':
    'Causes a resource’s process to crash. The next health check detects the failure.',
  'crash SQL1.sql': 'Crashes the SQL Server process on a node.',
  'hang-service information-store':
    'Simulates a hang. The target can be a resource or the cluster service on a node.',
  'hang-service SQL1.sql':
    'Freezes the SQL Server process on a node, as happens during a memory dump.',
  'hang-check disk-E':
    'Simulates a hung health check for a resource or the file share witness. The resource or witness itself keeps working.',
  'hang-check SQL1.sql':
    'Stalls the SQL Server health check, as can happen when a disk stops responding. SQL Server cannot complete any writes during the stall.',
  'stop-service information-store':
    'Stops a resource’s service or process cleanly, without using the cluster tools.',
  'stop-service replication': 'Stops the Replication service, which copies and replays logs.',
  'stop-service SQL1.sql':
    'Stops the SQL Server service on a node. On the primary replica, the cluster treats this as a failure.',
  'start-service information-store':
    'Starts a resource’s service or process, bypassing the cluster.',
  'start-service replication': 'Starts the Replication service, which copies and replays logs.',
  'start-service SQL1.sql': 'Starts the SQL Server service on a node.',
  'take-offline EXMBX':
    'Takes a group or a resource offline until you bring it online again. Any dependent resources also go offline.',
  'take-offline SG1': 'Dismounts the database of a storage group.',
  'bring-online EXMBX':
    'Brings a group, a resource or a failed file share witness online. If a resource depends on other resources, they come online first.',
  'bring-online SG1': 'Mounts the database of a storage group.',
  'bring-online mailbox-database': 'Tries to mount a database again after a failure.',
  'pause-node NODE2':
    'Pauses a node. The node keeps its current groups, but no other groups can move to it.',
  'resume-node NODE2': 'Resumes a paused node.',
  'force-quorum NODE2':
    'Forces the cluster service to start on a node, even without quorum. If you list several nodes, the first forms the cluster and the others join it. Nodes that are cut off do not learn of this. In a DAG, it is a datacentre switchover, which evicts them.',
  'start-cluster-service NODE1': 'Starts the cluster service on a node.',
  'stop-cluster-service NODE1':
    'Moves a node’s groups to other nodes and then stops the cluster service on that node. To keep the service stopped after the node restarts, add the "disabled" option.',
  'move EXMBX NODE2':
    'Moves a group to another node. If you do not specify a node, the cluster chooses one.',
  'set EXMBX.FailoverThreshold 3':
    'Changes a property of the cluster, a group or a resource while the cluster is running.',
  'clear-quarantine NODE1':
    'Releases a node from quarantine so that it can rejoin the cluster. A node is quarantined after repeated failures.',
  'stop-writing SG1':
    'Stops user activity, as at the end of a working day. Afterwards, no mail arrives and no new logs are generated.',
  'start-writing SG1': 'Simulates the start of a working day. User activity resumes.',
  'damage-page mailbox-database':
    'Corrupts a page of a database. The corruption is not detected until the page is read.',
  'damage-page SG1': 'Corrupts a page in the database of a storage group.',
  'back-up mailbox-database': 'Starts a backup of a mounted database.',
  'back-up SG1 incremental':
    'Backs up a storage group. A "full" or "incremental" backup also truncates the logs, but a "copy" backup does not.',
  'restore-backup mailbox-database':
    'Restores a database from its last backup and replays the logs that are still available.',
  'restore-backup SG1': 'Restores the database of a storage group from its last backup.',
  'restore-backup DB1.MBX1':
    'Restores the database from a backup onto a replacement disk. Changes made since the backup are lost.',
  'suspend-copy SG1':
    'Suspends replication to the passive copy of a storage group, so that no logs are copied or replayed.',
  'suspend-copy SQL2.sql': 'Suspends data movement to a SQL Server secondary replica.',
  'suspend-copy DB1.MBX2':
    'Suspends replication to a database copy in a database availability group (DAG).',
  'resume-copy SG1':
    'Resumes replication to the passive copy of a storage group, from the point where it was suspended.',
  'resume-copy SQL2.sql':
    'Resumes data movement to a SQL Server secondary replica, so that it can catch up.',
  'resume-copy DB1.MBX2':
    'Resumes replication to a suspended copy in a database availability group (DAG). Also unblocks automatic activation of the copy.',
  'seed-copy SG1':
    'Reseeds the passive copy by copying the whole database. A reseed is needed when log shipping alone cannot bring the copy up to date.',
  'write SG1': 'Delivers one message to the database of a storage group.',
  'purge-mailbox SG1':
    'Permanently deletes a mailbox from a storage group, to simulate an administrator’s mistake.',
  'purge-mailbox DB1':
    'Permanently deletes a mailbox from a database in a database availability group (DAG), to simulate an administrator’s mistake.',
  'damage-log SG1': 'Corrupts the current log of a storage group.',
  'activate-copy SG1':
    'Activates the passive copy of a storage group manually. With the "force" option, the remaining logs are not copied from the active copy.',
  'fill L 160kB':
    'Fills a log disk until only the specified amount of space is free. If the disk then runs out of space for new logs, the databases that use it are dismounted.',
  'free L 2GB': 'Frees the specified amount of space on a log disk that is filling up.',
  'schedule-backups L':
    'Schedules regular backups, which truncate the logs, so that a log disk stops filling up. The individual backups are not simulated.',
  'remove-log mailbox-database open':
    'Removes a log file, as antivirus software sometimes does. To remove the log that is being written, specify "open". To remove the previous log, specify "closed".',
  'return-log mailbox-database':
    'Puts back any log files that were removed with the "remove-log" action.',
  'fail-over SQL2.sql':
    'Fails over manually to a synchronised secondary replica, without data loss.',
  'force-failover SQL2.sql':
    'Forces a failover when there is no primary replica. Transactions that have not reached the new primary replica are lost, unless you recover them before you resume data movement.',
  'block-copy DB1.MBX3':
    'Blocks automatic activation of a database copy. The copy continues to receive logs.',
  'remove-copy DB1.MBX2':
    'Removes a database copy permanently. The other copies can then delete the logs that they were keeping for it.',
  'accept-loss DB4.MBX2':
    'Forces a database copy to mount when it is missing too many logs to mount automatically (see AutoDatabaseMountDial). The data in the missing logs is lost.',
  'leave-out NODE2':
    'Excludes an unavailable server from a database availability group (DAG), so that the other members can run without it. The server can rejoin only after you add it back.',
  'take-back NODE2': 'Adds an excluded server back to its database availability group (DAG).',
  'seed-copy DB1.MBX2':
    'Reseeds a copy that is suspended or whose disk was replaced, or adds a removed copy again.',
  'recover-mailbox SG1':
    'Recovers a deleted mailbox from a suspended copy that has not replayed the deletion.',
};

interface ActionReference {
  readonly example: string;
  readonly description: string;
  readonly targetKinds: readonly ClusterComponentKind[];
}

/** Describes each definition of a verb. */
export function actionReferenceOf(verb: string): readonly ActionReference[] {
  const entries = Object.entries(DESCRIPTIONS).filter(([example]) =>
    example.startsWith(`${verb} `),
  );
  return actionDefinitionsOf(verb).map(({ targetKinds }, index) => {
    const [example, description] = entries[index] ?? [];
    if (!example || !description)
      throw new Error(`Describe the action "${verb}" in src/authoring/guide/action-reference.ts.`);
    return { example, description, targetKinds };
  });
}
