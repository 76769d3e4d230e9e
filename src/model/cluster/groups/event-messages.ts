import { describeList, getOrThrow } from '#helpers';
import { isCausedByAction } from '../../core/kernel/rule.ts';
import {
  byAdministrator,
  result,
  turningPoint,
  type Headline,
} from '../../core/wording/headlines.ts';
import { groupName, plainResourceName } from '../../core/wording/names.ts';
import { eventIdsForWindows2008OrLater } from '../../core/wording/windows-events.ts';
import type { Plan } from '../../core/scenario/plan.ts';
import type { EventOf, EventMessagesByKind, EventMessage } from '../../subsystem.ts';
import type { GroupEvents } from './events.ts';
import { sentenceCase } from '../../core/wording/sentences.ts';
import { you } from '../../core/wording/reader-actions.ts';

/**
 * Returns a function that gives these Windows event IDs on Windows Server 2008 and later, unless an
 * administrator has taken the group offline.
 */
const eventIdsUnlessOffline =
  (...eventIds: readonly number[]) =>
  (
    { values }: { readonly values: { readonly wanted: string } },
    is2008: boolean,
  ): readonly number[] =>
    is2008 && values.wanted !== 'offline' ? eventIds : [];

/** Returns Windows event IDs 1205 (could not come online) and 1254 (failover limit; 2008 R2+). */
function groupFailedEventIds(
  { values }: EventOf<'group-failed'>,
  is2008: boolean,
): readonly number[] {
  if (!is2008) return [];
  return values.obstacle === 'used-up' ? [1205, 1254] : [1205];
}

function hasDisk(plan: Plan, group: string): boolean {
  return getOrThrow(plan.groups, group).resources.some(({ disk }) => disk !== undefined);
}

const OFFLINE_ORDER_NOTE = 'The resource group must go offline before it can move.';

const EXCHANGE_TOOLS_NOTE =
  'To move a real mailbox server, use Move-ClusteredMailboxServer, which first checks that the target node is ready. The Windows cluster tools skip this check.';

const splitNames = (names: string): readonly string[] => (names === '' ? [] : names.split(' '));

function describeNodeList(names: string, singular: string, plural: string): readonly string[] {
  const nodes = splitNames(names);
  return nodes.length === 0
    ? []
    : [`${describeList(nodes)} ${nodes.length > 1 ? plural : singular}.`];
}

function describeLeftOffline(
  { owner, paused, barred }: GroupEvents['group-left-offline'],
  group: string,
): EventMessage {
  if (paused === owner)
    return {
      text: `${owner} is paused, so it does not bring ${group} online`,
      headline: result('failed', `${owner} is paused, so ${group} stays offline`),
      why: 'A paused node starts only the resources that are needed for quorum. Resume the node or move the group.',
    };
  if (barred === owner)
    return {
      text: `${owner} cannot bring ${group} online`,
      headline: result('failed', `${owner} is not allowed to run ${group}`),
      why: `At least one resource in the group does not list ${owner} as a possible owner. The group stays offline until another node can host it, or until an administrator adds ${owner} as a possible owner and brings the group online.`,
    };
  const [node = '', ...others] = [...splitNames(paused), ...splitNames(barred)];
  const staysOfflineNote = `The resource group stays offline until ${owner} rejoins the cluster${paused === '' ? '' : ` or until you resume ${splitNames(paused).join(' or ')}`}.`;
  if (others.length === 0)
    return {
      text: `${node} is ${paused === '' ? 'not a possible owner' : 'paused'}, so it does not take over ${group}`,
      headline: result(
        'failed',
        `${node} is ${paused === '' ? 'not allowed to' : 'paused, so it cannot'} take over`,
      ),
      why: staysOfflineNote,
    };
  const nodeReasons = [
    ...describeNodeList(paused, 'is paused', 'are paused'),
    ...describeNodeList(barred, 'is not a possible owner', 'are not possible owners'),
  ];
  return {
    text: `No node can take over ${group}`,
    headline: result('failed', 'no node can take over'),
    why: [...nodeReasons, staysOfflineNote].join(' '),
  };
}

function takeoverHeadline({ group, to }: GroupEvents['group-taken'], plan: Plan): Headline {
  const hasSharedDisks =
    hasDisk(plan, group) && plan.mailboxServers.length === 1 && group === plan.mainGroup.id;
  return turningPoint(
    'pending',
    `${to} takes over ${hasSharedDisks ? 'the shared disks' : groupName(plan, group)}`,
  );
}

/** Says in at most six words why another failover is not tried, or would not help. */
function describeLastObstacle(
  { resource, obstacle }: GroupEvents['group-failed'],
  plan: Plan,
): string {
  if (obstacle === 'no-member') return 'no other node is available';
  return plan.resources[resource]?.disk === undefined
    ? 'the failover limit is reached'
    : `${plan.nodes.length === 2 ? 'both' : 'all'} nodes need ${plainResourceName(plan, resource)}`;
}

export const groupEventMessages = {
  'group-taken': {
    windowsEventIds: eventIdsForWindows2008OrLater(1153),
    describe: ({ values, rule, why }, plan) => ({
      text:
        rule === 'keep-group'
          ? `${values.to} takes ownership of ${groupName(plan, values.group)} but leaves it offline`
          : `${values.to} takes over ${groupName(plan, values.group)}`,
      headline: rule === 'keep-group' ? undefined : takeoverHeadline(values, plan),
      why:
        rule === 'fetch-group'
          ? `${values.from} could not run the group, because at least one resource in the group does not list that node as a possible owner. The simulation assumes that the group moves automatically as soon as another node can host it.`
          : why ||
            `The previous owner, ${values.from}, is no longer in the cluster, and ${values.to} has quorum.`,
    }),
  },
  'move-started': {
    windowsEventIds: eventIdsUnlessOffline(1203),
    describe: ({ values, rule }, plan) =>
      isCausedByAction({ rule })
        ? {
            ...you('move', `${groupName(plan, values.group)} to ${values.to}`),
            headline: byAdministrator(`moves ${groupName(plan, values.group)} to ${values.to}`),
            why: `${OFFLINE_ORDER_NOTE}${plan.mailboxServers.some(({ id }) => id === values.group) ? ` ${EXCHANGE_TOOLS_NOTE}` : ''}`,
          }
        : {
            text: `${values.from} starts to move ${groupName(plan, values.group)} to ${values.to}`,
            headline: turningPoint(
              'pending',
              `${values.from} starts to move ${groupName(plan, values.group)} to ${values.to}`,
            ),
            why: `${values.from} is leaving the cluster, so it first moves its resource groups to another node.`,
          },
  },
  'failover-started': {
    windowsEventIds: eventIdsForWindows2008OrLater(1153),
    describe: ({ values, why }, plan) => ({
      text: `${sentenceCase(plan, groupName(plan, values.group))} fails over to ${values.to}`,
      headline: turningPoint('pending', ({ count }) =>
        count > 1
          ? `the cluster tries ${count} failovers`
          : `the cluster starts a failover to ${values.to}`,
      ),
      why:
        why ||
        `A resource failed on ${values.from} and has no restart attempts left, so the cluster moves the whole resource group.`,
    }),
  },
  'failback-started': {
    explainsOutage: true,
    windowsEventIds: eventIdsUnlessOffline(1203),
    describe: ({ values }, plan) => ({
      text: `${sentenceCase(plan, groupName(plan, values.group))} fails back to ${values.to}`,
      headline: result(
        'pending',
        `${groupName(plan, values.group)} starts to fail back to ${values.to}`,
      ),
      why: `Automatic failback is enabled, and ${values.to} is higher than ${values.from} in the list of preferred owners. ${OFFLINE_ORDER_NOTE}`,
    }),
  },
  'group-moved': {
    logLevel: 'step',
    windowsEventIds: eventIdsUnlessOffline(1204, 1200),
    describe: ({ values }, plan) =>
      values.from === values.to
        ? {
            text: `${values.from} keeps ${groupName(plan, values.group)}`,
            headline: turningPoint('failed', 'the move is cancelled'),
            why: 'The move is cancelled because the target node can no longer host the group.',
          }
        : {
            text: `${sentenceCase(plan, groupName(plan, values.group))} moves from ${values.from} to ${values.to}`,
            headline: { ...takeoverHeadline(values, plan), importance: 'reaction' },
            why: `${values.to} now owns the resource group and can bring its ${hasDisk(plan, values.group) ? 'disks and other ' : ''}resources online.`,
          },
  },
  'group-failed': {
    windowsEventIds: groupFailedEventIds,
    describe: ({ values, why }, plan) => ({
      text: `${sentenceCase(plan, groupName(plan, values.group))} is left in the failed state`,
      headline: result('failed', `the cluster gives up: ${describeLastObstacle(values, plan)}`),
      why: `A resource in the group has reached its restart limit. ${why}`,
    }),
  },
  'group-left-offline': ({ values }, plan) =>
    describeLeftOffline(values, groupName(plan, values.group)),
  'group-brought-online': {
    windowsEventIds: eventIdsForWindows2008OrLater(1200),
    describe: ({ values }, plan) => ({
      ...you('bring', `${groupName(plan, values.group)} online`),
      headline: byAdministrator(
        plan.quorum ? `starts ${groupName(plan, values.group)}` : 'starts the services',
      ),
      why: plan.quorum
        ? 'The cluster resets the failure counts and tries to start any resources that are offline or have failed.'
        : 'The server tries to start any resources that are offline or have failed.',
    }),
  },
  'group-taken-offline': {
    windowsEventIds: eventIdsForWindows2008OrLater(1203),
    describe: ({ values }, plan) => ({
      ...you('take', `${groupName(plan, values.group)} offline`),
      headline: byAdministrator(
        plan.quorum ? `takes ${groupName(plan, values.group)} offline` : 'stops the services',
      ),
      why: 'The resources in the group stop one after another. They stay offline until an administrator brings them online.',
    }),
  },
} satisfies EventMessagesByKind<keyof GroupEvents>;
