import { getById } from '#helpers';
import type { EventHandlers, Node, EventOf, RunContext } from '../subsystem.ts';
import { scheduleGroupReconcileInAllPartitions } from './groups/group-context.ts';
import { interruptResourceTransition } from './groups/resource-lifecycle.ts';
import { suspendHungNodeTasks, resumeHungNodeTasks } from './membership/hung-nodes.ts';
import { schedulePacketLossBursts } from './membership/packet-loss.ts';
import { startStandaloneServices, cleanUpStoppedService } from './membership/stop-service.ts';
import { waitForVotersToJoin } from './quorum/await-joining-voters.ts';
import {
  markAbsentNodesOutdated,
  markConfigurationCurrent,
} from './quorum/outdated-configuration.ts';

function nodeOf({ world }: RunContext, { node }: { readonly node: string }): Node {
  return getById(world.nodes, node);
}

const onNodeOff = (
  context: RunContext,
  { id, values }: EventOf<'node-powered-off' | 'node-shut-down'>,
): void => cleanUpStoppedService(context, nodeOf(context, values), id);

const onGroupChanged = (context: RunContext, { subject }: { readonly subject: string }): void =>
  scheduleGroupReconcileInAllPartitions(context, subject);

const onConfigurationChanged = (context: RunContext, { id }: { readonly id: number }): void =>
  markAbsentNodesOutdated(context, 0, id);

const onPauseChanged = (
  context: RunContext,
  { id, values }: EventOf<'node-paused' | 'node-resumed'>,
): void => markAbsentNodesOutdated(context, nodeOf(context, values).partition, id);

/** Counts a request to bring a group or resource online or offline as a configuration change. */
const onDesiredStateChanged = (
  context: RunContext,
  event: { readonly id: number; readonly subject: string },
): void => {
  onConfigurationChanged(context, event);
  onGroupChanged(context, event);
};

const onConfigurationAdopted = (
  context: RunContext,
  { id, values }: EventOf<'node-joined' | 'quorum-forced'>,
): void => markConfigurationCurrent(nodeOf(context, values), id);

/** A disconnected network or site link no longer loses heartbeats at random. */
function onPathCut(context: RunContext, { subject }: { readonly subject: string }): void {
  if (context.world.impairments[subject]?.value.lost) schedulePacketLossBursts(context, subject);
}

/** The cluster's immediate reactions to recorded events. */
export const clusterEventHandlers: EventHandlers = {
  'node-powered-off': onNodeOff,
  'node-shut-down': onNodeOff,
  'node-booted': (context, { id: cause, values }) => {
    const node = nodeOf(context, values);
    node.restartBase = context.at;
    if (!node.autoRestart.value && !node.isDisabled) node.autoRestart = { value: true, cause };
    if (!context.plan.quorum) startStandaloneServices(context, node);
  },
  'node-hung': (context, { values }) => suspendHungNodeTasks(context, nodeOf(context, values)),
  'node-woke': (context, { id, values }) =>
    resumeHungNodeTasks(context, nodeOf(context, values), id),
  'traffic-lossy': (context, { subject }) => schedulePacketLossBursts(context, subject),
  'traffic-freed': (context, { subject }) => schedulePacketLossBursts(context, subject),
  'network-cut': onPathCut,
  'link-cut': onPathCut,
  'cluster-formed': (context, { id, values }) => {
    const node = nodeOf(context, values);
    markConfigurationCurrent(node, id);
    waitForVotersToJoin(context, node);
  },
  'node-joined': onConfigurationAdopted,
  'quorum-forced': onConfigurationAdopted,
  'property-set': onConfigurationChanged,
  'node-paused': onPauseChanged,
  'node-resumed': onPauseChanged,
  'group-moved': onGroupChanged,
  'group-brought-online': onDesiredStateChanged,
  'group-taken-offline': onDesiredStateChanged,
  'resource-brought-online': onDesiredStateChanged,
  'resource-taken-offline': onDesiredStateChanged,
  'failback-started': onGroupChanged,
  'move-started': onGroupChanged,
  'resource-crashed': interruptResourceTransition,
  'resource-hung': interruptResourceTransition,
  'resource-stopped-outside': interruptResourceTransition,
};
