import { traitsOf, type Action } from '#model';

/** True for an action that can repair a fault, end an outage or restore redundancy. */
export function isRepairAction(action: Action): boolean {
  const { role, isPlannedOrResponse = false } = traitsOf(action);
  return role === 'repair' || role === 'workaround' || isPlannedOrResponse;
}
