// The faults that an ending's headline and cause leave out.
import { isCausedByAction, type FaultKind } from '#model';
import { firstOfEachPart, type Fault } from '../../recovery/faults.ts';
import { isPoweredOff } from '../../recovery/sites.ts';
import { isActiveStorage } from '../../recovery/storage-roles.ts';
import type { Situation } from '../../recovery/trial.ts';
import { statements, type Statement } from '../statement.ts';
import { faultsBehind } from './cause.ts';
import { lastOf } from './events.ts';

/** The states that follow from another fault, or from its repair. */
const CONSEQUENCES: ReadonlySet<FaultKind> = new Set([
  'offline',
  'outside',
  'deletion',
  'reseed',
  'disk-filling',
  'backup',
]);

/** Returns a key that the faults of one part, of one lost site or of all powered-off servers share. */
const groupOf = (fault: Fault): unknown =>
  fault.site ?? (isPoweredOff(fault) || fault.kind === 'site' ? fault.kind : fault.part);

export const countGroups = (faults: readonly Fault[]): number =>
  new Set(firstOfEachPart(faults).map(groupOf)).size;

/** Returns a fault, together with every server that is also powered off. */
export const withPeers = (fault: Fault, faults: readonly Fault[]): readonly Fault[] =>
  isPoweredOff(fault) ? faults.filter(isPoweredOff) : [fault];

export const stateFault = (fault: Fault, faults: readonly Fault[]): Statement => ({
  id: 'faults',
  faults: withPeers(fault, faults),
});

/** Returns the faults that an action caused directly, except those of the parts that are `named`. */
export function otherFaultsIn(
  { events }: Situation,
  faults: readonly Fault[],
  named: readonly (string | null | undefined)[],
): readonly Fault[] {
  const stated = faults.filter(({ part }) => named.includes(part)).map(groupOf);
  return firstOfEachPart(faults).filter(
    (fault) =>
      !CONSEQUENCES.has(fault.kind) &&
      !stated.includes(groupOf(fault)) &&
      events.some((event) => isCausedByAction(event) && event.subject === fault.part),
  );
}

/** Says how a fault adds to the data that a switch to the passive copy loses, if it does. */
function shareOfLoss(situation: Situation, fault: Fault): Statement | undefined {
  const { plan, events } = situation;
  const { kind, part } = fault;
  if (kind === 'device' && plan.diskOf[part]?.holds === 'logs' && isActiveStorage(situation, part))
    return { id: 'log-disk-too', fault };
  const outageAt = lastOf(events, 'service-lost')?.at ?? 0;
  const stop = events.findLast(
    (event) => event.at < outageAt && ['copying-stopped', 'copy-suspended'].includes(event.kind),
  );
  const hasStopped = faultsBehind(situation, [fault], stop).length > 0;
  return hasStopped ? { id: 'stopped-copying', fault } : undefined;
}

/** `losesLogs` is true if the outage ends with a switch to a copy that lacks some logs. */
export function stateOtherFaults(
  situation: Situation,
  others: readonly Fault[],
  losesLogs: boolean,
): readonly Statement[] {
  const shares = others.map((fault) => losesLogs && shareOfLoss(situation, fault));
  const faults = others.filter((_, index) => !shares[index]);
  return statements(...shares, faults.length > 0 && { id: 'also', faults });
}
