import { parseAction, sqlServerId, verbOf, type ActionButton } from '#model';
import { faultsIn, isService, partName } from '../recovery/faults.ts';
import type { Situation } from '../recovery/trial.ts';

/** Shortens a menu's label where the ending has already named the part or states the loss. */
export function labelOf(situation: Situation, { action, label }: ActionButton): string {
  const { plan } = situation;
  if (action.includes('\n')) return label;
  const verb = verbOf({ action });
  const { part } = parseAction(plan, action);
  const id = part ?? '';
  const kind = plan.parts[id]?.kind;
  if (verb === 'repair' && (kind === 'array' || isService(plan, id)))
    return `Repair ${partName(plan, id)}`;
  if (verb === 'repair' && kind === 'node') return `Restore ${id}’s logon right`;
  if (verb === 'repair' && plan.resources[id]?.type === 'ip-address')
    return 'Fix the address conflict';
  if (verb === 'activate-copy') return `Activate ${partName(plan, id)}`;
  if (verb === 'repair' && kind === 'database-copy')
    return `Replace the ${id.replace('.', ' disk on ')}`;
  if (verb === 'remove-copy') return `Remove ${id.replace('.', ' from ')}`;
  if (verb === 'accept-loss') return `Mount ${id.replace('.', ' on ')} anyway`;
  if (verb === 'resume-copy' && kind === 'database-copy')
    return `Resume ${id.replace('.', ' on ')}`;
  const replica = plan.nodes.find((node) => sqlServerId(node) === id);
  if (verb === 'resume-copy' && replica) return `Resume data movement to ${replica}`;
  if (verb === 'force-failover') return `Force failover to ${replica}`;
  const isOnlyDatabase = plan.allDatabases.length === 1 && plan.allDatabases[0]?.id === id;
  if (verb === 'restore-backup' && isOnlyDatabase) return 'Restore the backup';
  if (verb !== 'bring-online' || !(isOnlyDatabase || kind === 'storage-group')) return label;
  const isStoreDown = faultsIn(situation).some(
    (fault) => fault.kind === 'process' && plan.resources[fault.part]?.type === 'information-store',
  );
  return isStoreDown ? 'Start the Store and mount the database' : 'Mount the database';
}
