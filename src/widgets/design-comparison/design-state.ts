// Reduces a diagram frame to the servers and database disks of a design's small picture.
import type { DatabaseDisksView, Frame, NodeView } from '#presentation';

type ServerFault = 'no-power' | 'frozen' | 'no-network' | 'no-storage' | 'store-down' | 'lost';
type DiskFault = 'failed' | 'both-failed' | 'corrupt' | 'lost';

/** A `running` server is healthy, but neither serves users nor is a spare. */
export type ServerState = 'active' | 'passive' | 'running' | ServerFault;

/** A `purged` disk works, but one mailbox has been deleted from it. */
export type DiskState =
  | 'in-use'
  | 'intact'
  | 'offline'
  | 'cable-cut'
  | 'purged'
  | 'not-yet-purged'
  | DiskFault;

/** Each list starts with the part that was in use before the failure. */
export interface DesignState {
  readonly servers: readonly ServerState[];
  /** One disk for each copy of the database. */
  readonly disks: readonly DiskState[];
  readonly sites?: readonly ('intact' | 'lost')[];
  /** True if the second server is not part of a cluster. */
  readonly hasStandby?: true;
}

type CopyDisks = Pick<DatabaseDisksView, 'database' | 'logs'>;

/** Returns the disks of each copy, starting with the active copy. */
function copiesIn({ copy, storage }: Frame): readonly CopyDisks[] {
  if (copy) return [copy.activeDisks, copy.passiveDisks];
  const database = storage.disks.find(({ holds }) => holds === 'database');
  const logs = storage.disks.find(({ holds }) => holds === 'logs');
  return database && logs ? [{ database, logs }] : [];
}

const hasCutPath = ({ paths }: NodeView): boolean => paths.some(({ state }) => state === 'cut');

function serverFaultOf(node: NodeView, { nodes, copy }: Frame): ServerFault | undefined {
  if (!node.hasPower) return 'no-power';
  if (node.activity === 'hung') return 'frozen';
  if (node.cables.some(({ state }) => state === 'cut')) return 'no-network';
  // A shared disk is still reachable from the other server, so the disk cannot show this fault.
  const sharesDisks = nodes.length > 1 && !copy;
  if (sharesDisks && hasCutPath(node)) return 'no-storage';
  const store = node.resources.find(({ id }) => id === 'information-store');
  return store?.tone === 'failed' ? 'store-down' : undefined;
}

function roleOf(node: NodeView, { owner, service, copy }: Frame): ServerState {
  if (node.id === owner) return service === 'online' ? 'active' : 'running';
  // The activation of a standby ends replication, so the first server does not become a spare.
  return copy?.hasPassiveCopy === false ? 'running' : 'passive';
}

function diskStateOf(disks: CopyDisks, index: number, frame: Frame, outage: Frame): DiskState {
  const copies = copiesIn(frame);
  const current = copies.find(({ database }) => database.id === disks.database.id) ?? disks;
  const { database, logs } = current;
  if (database.state === 'failed') return logs.state === 'failed' ? 'both-failed' : 'failed';
  if (database.tone !== 'online') return frame.nodes.some(hasCutPath) ? 'cable-cut' : 'offline';
  if (current === copies[0] && frame.service === 'online') return 'in-use';
  // A frame reports a corrupt page only for the active copy.
  return index === 0 && (outage.copy ?? database).hasDamagedPage ? 'corrupt' : 'intact';
}

/** Returns the state in `frame`. `outage` is the frame in which the service went down. */
export function designStateOf(frame: Frame, outage: Frame): DesignState {
  return {
    servers: frame.nodes.map((node) => serverFaultOf(node, frame) ?? roleOf(node, frame)),
    disks: copiesIn(outage).map((disks, index) => diskStateOf(disks, index, frame, outage)),
  };
}
