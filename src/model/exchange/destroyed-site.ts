import { getById } from '#helpers';
import { representsSite } from '../core/scenario/plan.ts';
import type { ReadContext } from '../subsystem.ts';

/** True if the server was lost with its site. A script can still power it on, but a reader cannot. */
export const isServerDestroyed = ({ plan, world }: ReadContext, node: string): boolean =>
  representsSite(plan, node) &&
  world.queueLostEventId !== null &&
  getById(world.nodes, node).power.value === 'off';
