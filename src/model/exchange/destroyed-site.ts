import { getById } from '../core/kernel/lookup.ts';
import { standsForSite } from '../core/scenario/plan.ts';
import type { ReadContext } from '../subsystem.ts';

/** True if the server was lost with its site. A script can still power it on, but a reader cannot. */
export const isServerDestroyed = ({ plan, world }: ReadContext, node: string): boolean =>
  standsForSite(plan, node) &&
  world.queueLostSince !== null &&
  getById(world.nodes, node).power.value === 'off';
