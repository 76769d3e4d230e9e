import { INITIAL_EVENT_ID } from '../core/kernel/value-with-cause.ts';
import { causeIdsOf } from '../core/kernel/rule.ts';
import { connectionName } from '../core/wording/names.ts';
import { createRefusal, type Refusal } from '../core/wording/refusals.ts';
import type { SimulationEvent, EventKind, EventPayloads, RunContext, World } from '../subsystem.ts';
import { setConnected } from './connection-state.ts';
import type { NetworkImpairments } from './state.ts';

const UNIMPAIRED: NetworkImpairments = { passes: 'all', lost: 0, delay: 0 };

function impairmentsOf({ impairments }: World, part: string): NetworkImpairments {
  return impairments[part]?.value ?? UNIMPAIRED;
}

/** True if traffic on a network, cable or site link is blocked, dropped or delayed. */
export function isImpaired(world: World, part: string): boolean {
  const { passes, lost, delay } = impairmentsOf(world, part);
  return passes !== 'all' || lost > 0 || delay > 0;
}

type ImpairmentEventKind = Extract<EventKind, `traffic-${string}`>;

function setImpairments<Name extends ImpairmentEventKind>(
  context: RunContext,
  part: string,
  impairments: NetworkImpairments,
  [kind, values]: readonly [Name, EventPayloads[Name]],
  reconnectedBy = INITIAL_EVENT_ID,
): void {
  const { world } = context;
  const because = causeIdsOf(world.impairments[part]?.cause ?? INITIAL_EVENT_ID, reconnectedBy);
  const rule = reconnectedBy === INITIAL_EVENT_ID ? null : 'mend';
  const cause = context.record(kind, part, values, { because, rule });
  world.impairments = { ...world.impairments, [part]: { value: impairments, cause } };
}

/** Adds a firewall block, packet loss or delay to a connection, keeping its other impairments. */
export function addImpairment<Name extends ImpairmentEventKind>(
  context: RunContext,
  part: string,
  added: Partial<NetworkImpairments>,
  event: readonly [Name, EventPayloads[Name]],
): Refusal | null {
  const before = impairmentsOf(context.world, part);
  // Blocking only heartbeats must not let other traffic through a connection that blocks everything.
  const combined = {
    ...before,
    ...added,
    ...(before.passes === 'nothing' && { passes: before.passes }),
  };
  if (JSON.stringify(combined) === JSON.stringify(before))
    return createRefusal(
      'already-so',
      `This fault is already present on ${connectionName(context.plan, part)}.`,
    );
  setImpairments(context, part, combined, event);
  return null;
}

/** Reconnects a network component and removes any firewall block, packet loss or delay. */
export function restoreConnection(context: RunContext, part: string): Refusal | null {
  const refusal = setConnected(context, part, true);
  if (refusal === null || !isImpaired(context.world, part)) return refusal;
  setImpairments(context, part, UNIMPAIRED, ['traffic-freed', { part }]);
  return null;
}

/** Removes any firewall block, packet loss or delay from a component that has been reconnected. */
export function clearImpairments(
  context: RunContext,
  { id, subject }: Pick<SimulationEvent, 'id' | 'subject'>,
): void {
  if (isImpaired(context.world, subject))
    setImpairments(context, subject, UNIMPAIRED, ['traffic-freed', { part: subject }], id);
}
