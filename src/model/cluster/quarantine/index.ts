import { getById } from '#helpers';
import { initialValueWithoutCause, type EventId } from '../../core/kernel/value-with-cause.ts';
import { TASK_PRIORITY } from '../../core/kernel/instant.ts';
import {
  eventReasonForUserAction,
  causeIdsOf,
  evaluateRule,
  eventReasonFromRule,
} from '../../core/kernel/rule.ts';
import type { UnexpectedNodeRemoval } from './state.ts';
import {
  refuseAlreadyInState,
  refuseOperatingSystemNotRunning,
  type Refusal,
} from '../../core/wording/refusals.ts';
import type { Node, EventOf, RunContext, Subsystem } from '../../subsystem.ts';
import { nodeTaskHandler, nodeActionHandler } from '../../handlers.ts';
import {
  confirmedNodeRemovals,
  isNodeRemovalConfirmed,
  quarantineRule,
  recentNodeRemovals,
} from './rule.ts';

/** Records that a node dropped out. It counts towards quarantine if the reporter keeps quorum. */
function recordDeparture(context: RunContext, { id, at, values }: EventOf<'node-removed'>): void {
  const node = getById(context.world.nodes, values.node);
  const departure = { id, at, by: values.by, isCounted: false };
  node.departures = [...recentNodeRemovals(context, node), departure];
}

/** Schedules a quarantine check for each node that is newly confirmed to have left unexpectedly. */
function recheck(context: RunContext): void {
  if (context.parameters.quarantineThreshold === 0) return;
  for (const node of context.world.nodes)
    if (
      node.departures.some(
        (departure) => !departure.isCounted && isNodeRemovalConfirmed(context, departure),
      )
    )
      context.schedule(context.at, 'departures-counted', node);
}

function countDepartures(context: RunContext, node: Node): void {
  node.departures = node.departures.map((departure): UnexpectedNodeRemoval =>
    departure.isCounted || !isNodeRemovalConfirmed(context, departure)
      ? departure
      : { ...departure, isCounted: true },
  );
  const verdict = evaluateRule(quarantineRule, { context, node });
  if (!verdict.holds) return;
  const { quarantineDuration: forMs } = context.parameters;
  const values = { node: node.id, departures: confirmedNodeRemovals(context, node).length, forMs };
  const reason = eventReasonFromRule(quarantineRule, verdict);
  const cause = context.record('node-quarantined', node.id, values, reason);
  node.quarantine = { value: true, cause };
  context.schedule(context.at + forMs, 'quarantine-ends', node);
}

/** Ends a node's quarantine and resets its count of unexpected departures. */
function releaseFromQuarantine(context: RunContext, node: Node, cause: EventId): void {
  context.cancel('quarantine-ends', node);
  node.quarantine = { value: false, cause };
  node.departures = [];
}

function expireQuarantine(context: RunContext, node: Node): void {
  const reason = { because: causeIdsOf(node.quarantine), rule: 'end-quarantine' };
  releaseFromQuarantine(
    context,
    node,
    context.record('quarantine-ended', node.id, { node: node.id }, reason),
  );
}

/** Implements `Start-ClusterNode -ClearQuarantine`. The node tries to rejoin immediately. */
function clearQuarantine(context: RunContext, node: Node): Refusal | null {
  const { quarantine, system } = node;
  if (!quarantine.value) return refuseAlreadyInState(context.plan, node.id, 'not in quarantine');
  if (system.value !== 'up') return refuseOperatingSystemNotRunning(node.id, system.value);
  const reason = eventReasonForUserAction(quarantine, system);
  const cause = context.record('quarantine-cleared', node.id, { node: node.id }, reason);
  releaseFromQuarantine(context, node, cause);
  node.autoRestart = { value: true, cause };
  node.restartBase = context.at;
  return null;
}

/** From Windows Server 2016, a node that repeatedly drops out is temporarily quarantined. */
export const quarantineSubsystem: Subsystem = {
  state: (_plan, { nodes }) => ({
    nodes: nodes.map((node): Node => ({
      ...node,
      departures: [],
      quarantine: initialValueWithoutCause(false),
    })),
  }),
  actions: {
    'clear-quarantine': {
      targetKinds: ['node'],
      button: {
        label: ({ part }) => `Clear ${part}’s quarantine`,
        isRepair: true,
        isAvailable({ world, part }) {
          const node = getById(world.nodes, part);
          return node.quarantine.value && node.system.value === 'up';
        },
      },
      perform: nodeActionHandler(clearQuarantine),
    },
  },
  tasks: {
    'departures-counted': {
      priority: TASK_PRIORITY.decision,
      run: nodeTaskHandler(countDepartures),
    },
    'quarantine-ends': { priority: TASK_PRIORITY.timeOut, run: nodeTaskHandler(expireQuarantine) },
  },
  eventHandlers: {
    'node-removed': recordDeparture,
    // A newly formed cluster does not remember earlier quarantines (assumption).
    'cluster-formed'(context, { id }) {
      for (const node of context.world.nodes)
        if (node.quarantine.value) releaseFromQuarantine(context, node, id);
    },
    'quorum-forced'(context, { id, values }) {
      const { nodes } = context.world;
      const isNewCluster = nodes.every(
        (node) => node.id === values.node || node.service.value === 'stopped',
      );
      for (const node of nodes)
        if (node.quarantine.value && (isNewCluster || node.id === values.node))
          releaseFromQuarantine(context, node, id);
    },
  },
  recheck,
};
