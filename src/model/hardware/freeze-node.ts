import { eventReasonForUserAction } from '../core/kernel/rule.ts';
import {
  refuseAlreadyInState,
  refuseOperatingSystemNotRunning,
  type Refusal,
} from '../core/wording/refusals.ts';
import type { Node, RunContext } from '../subsystem.ts';

/** Freezes a node's operating system. Refused unless it is running. */
export function freezeNode(context: RunContext, node: Node): Refusal | null {
  const { system } = node;
  if (system.value === 'hung') return refuseAlreadyInState(context.plan, node.id, 'hung');
  if (system.value !== 'up') return refuseOperatingSystemNotRunning(node.id, system.value);
  const cause = context.record(
    'node-hung',
    node.id,
    { node: node.id },
    eventReasonForUserAction(system),
  );
  node.system = { value: 'hung', cause };
  node.hungAt = context.at;
  return null;
}

/** Resumes a frozen operating system. Refused unless it is frozen. */
export function unfreezeNode(context: RunContext, node: Node): Refusal | null {
  const { system } = node;
  if (system.value === 'up') return refuseAlreadyInState(context.plan, node.id, 'up');
  if (system.value !== 'hung') return refuseOperatingSystemNotRunning(node.id, system.value);
  const hungMs = context.at - node.hungAt;
  const cause = context.record(
    'node-woke',
    node.id,
    { node: node.id, hungMs },
    eventReasonForUserAction(system),
  );
  node.system = { value: 'up', cause };
  return null;
}
