import { describeList, describeOrdinal, getOrThrow } from '#helpers';
import {
  defineDetailLevelMessage,
  defineLogOnlyMessage,
  defineUndetectedFaultMessage,
} from '../../handlers.ts';
import {
  byAdministrator,
  fault,
  reaction,
  result,
  turningPoint,
  type Headline,
} from '../../core/wording/headlines.ts';
import { resourceName, plainResourceName } from '../../core/wording/names.ts';
import { describeAssumedDuration, describeDuration } from '../../core/wording/time.ts';
import {
  eventIdsForAllVersions,
  eventIdsForWindows2008OrLater,
} from '../../core/wording/windows-events.ts';
import type { Plan } from '../../core/scenario/plan.ts';
import type { ResourceType } from '../../core/scenario/types.ts';
import type { EventOf, EventPayloads, EventMessagesByKind, LogLevel } from '../../subsystem.ts';
import type { Parameters } from '../../core/parameters/types.ts';
import { RETRY_DISABLED } from '../properties/definitions.ts';
import type { ResourceEvents } from './events.ts';
import { sentenceCase } from '../../core/wording/sentences.ts';
import { you } from '../../core/wording/reader-actions.ts';

function describeDependencies(
  plan: Plan,
  { resource: id, node }: { readonly resource: string; readonly node: string },
): string {
  const resource = plan.resources[id];
  if (!plan.quorum && resource && node !== resource.group.owner)
    return `The database uses the Exchange services that are already running on ${node}.`;
  const providers = resource?.dependsOn ?? [];
  if (providers.length === 0) return 'This resource has no dependencies.';
  const names = providers.map((provider) => resourceName(plan, provider));
  if (resource?.dependsOnAny)
    return `This resource can start as soon as ${names.join(' or ')} is online.`;
  const dependent = resource?.type === 'mailbox-database' ? 'The database' : 'This resource';
  return `${dependent} can start only when ${describeList(names)} ${names.length > 1 ? 'are' : 'is'} online.`;
}

/** The parameter that gives each resource type's normal time to come online. */
const ONLINE_DURATION_PARAMETERS: Readonly<Record<ResourceType, keyof Parameters>> = {
  'physical-disk': 'diskOnlineDuration',
  'ip-address': 'ipAddressOnlineDuration',
  'network-name': 'networkNameOnlineDuration',
  'system-attendant': 'systemAttendantOnlineDuration',
  'information-store': 'informationStoreOnlineDuration',
  'mailbox-database': 'databaseMountDuration',
  'availability-group': 'primaryOnlineDuration',
  generic: 'genericOnlineDuration',
};

/** Describes a resource's startup time, and labels it an assumption if it is the model's default. */
function describeStartupTime(
  { resource, tookMs }: EventPayloads['resource-online'],
  { resources, scenario }: Plan,
): string {
  const { type, onlineDuration } = getOrThrow(resources, resource);
  const isAssumed =
    onlineDuration === undefined &&
    tookMs === scenario.parameters[ONLINE_DURATION_PARAMETERS[type]];
  const isMount = type === 'mailbox-database';
  if (isAssumed)
    return describeAssumedDuration(isMount ? 'mounting' : 'starting the resource', tookMs);
  return isMount
    ? `Recovery and mounting took ${describeDuration(tookMs)}.`
    : `Starting the resource took ${describeDuration(tookMs)}.`;
}

function attemptLogLevel({ values }: EventOf<'resource-going-online'>): LogLevel {
  return values.attempt > 1 ? 'step' : 'detail';
}

function describeHangDetection({ quorum, resources }: Plan, id: string): string {
  if (!quorum) return 'This server is not clustered, so no cluster service monitors the process.';
  return resources[id]?.type === 'generic'
    ? 'For a Generic Service resource, the cluster checks only that the service is running, so it does not detect the hang.'
    : 'The simulation assumes that only the thorough health check, IsAlive, detects a hang.';
}

function describeCheckTimeout({ scenario }: Plan): string {
  return scenario.parameters.deadlockTimeout < RETRY_DISABLED
    ? `At the next health check, the cluster waits up to ${describeDuration(scenario.parameters.deadlockTimeout)} for a response.`
    : 'The simulation assumes that the health check never times out, so the cluster waits indefinitely.';
}

const isDatabase = ({ resources }: Plan, id: string): boolean =>
  resources[id]?.type === 'mailbox-database';

function failureHeadline(
  { resource, node, how }: EventPayloads['resource-failed'],
  plan: Plan,
): Headline | undefined {
  const name = plainResourceName(plan, resource);
  if (how === 'damage') return result('failed', 'the database stops when that page is read');
  if (how === 'time-out') return turningPoint('failed', `${name} takes too long to start`);
  if (isDatabase(plan, resource))
    return how === 'attempt'
      ? turningPoint('failed', `${node} tries to mount ${name}, but cannot`)
      : undefined;
  return how === 'poll' && plan.quorum
    ? reaction('failed', 'the cluster’s health check notices the failure')
    : undefined;
}

export const resourceEventMessages = {
  'resource-going-online': {
    logLevel: attemptLogLevel,
    describe: ({ values }, plan) => ({
      text:
        values.attempt > 1
          ? `${values.node} tries to restart ${resourceName(plan, values.resource)}`
          : `${sentenceCase(plan, resourceName(plan, values.resource))} is coming online on ${values.node}`,
      headline:
        values.attempt > 1
          ? {
              ...turningPoint(
                'pending',
                `${values.node} restarts ${plainResourceName(plan, values.resource)}`,
              ),
              onlyIfItRecovers: true,
            }
          : undefined,
      why:
        values.attempt > 1
          ? `This is the ${describeOrdinal(values.attempt - 1)} restart attempt.`
          : describeDependencies(plan, values),
    }),
  },
  'resource-online': defineLogOnlyMessage(({ values }, plan) => ({
    text:
      plan.resources[values.resource]?.type === 'mailbox-database'
        ? `${sentenceCase(plan, resourceName(plan, values.resource))} is mounted on ${values.node}`
        : `${sentenceCase(plan, resourceName(plan, values.resource))} is online on ${values.node}`,
    why: `${describeDependencies(plan, values)} ${describeStartupTime(values, plan)}`,
  })),
  'resource-going-offline': defineDetailLevelMessage(({ values }, plan) => ({
    text: `${sentenceCase(plan, resourceName(plan, values.resource))} is going offline on ${values.node}`,
    why: `${plan.quorum ? 'The cluster' : values.node} can now take this resource offline, because all the resources that depend on it are offline.`,
  })),
  'resource-offline': {
    logLevel: ({ rule }) => (rule === 'terminate' ? 'step' : 'detail'),
    describe: ({ values, why }, plan) => ({
      text: `${sentenceCase(plan, resourceName(plan, values.resource))} is offline`,
      why,
    }),
  },
  'resource-failed': {
    windowsEventIds: eventIdsForAllVersions(1069),
    describe: ({ values, why }, plan) => ({
      text: `${sentenceCase(plan, resourceName(plan, values.resource))} fails on ${values.node}`,
      headline: failureHeadline(values, plan),
      why,
    }),
  },
  'resource-retried': ({ values }, plan) => ({
    text: `The cluster tries to bring ${resourceName(plan, values.resource)} online again`,
    headline: { ...turningPoint('pending', 'the cluster tries again'), onlyIfItRecovers: true },
    why: 'The resource has been in the failed state for the whole retry interval.',
  }),
  'resource-brought-online': ({ values }, plan) => ({
    ...you('bring', `${resourceName(plan, values.resource)} online`),
    headline: byAdministrator(
      `${isDatabase(plan, values.resource) ? 'mounts' : 'starts'} ${plainResourceName(plan, values.resource)}`,
    ),
    why: 'Any resources that it depends on come online first.',
  }),
  'resource-taken-offline': ({ values }, plan) => ({
    ...you('take', `${resourceName(plan, values.resource)} offline`),
    headline: byAdministrator(
      isDatabase(plan, values.resource)
        ? `dismounts ${plainResourceName(plan, values.resource)}`
        : `takes ${plainResourceName(plan, values.resource)} offline`,
    ),
    why: 'Any dependent resources go offline first. This resource and its dependent resources stay offline until an administrator brings them online.',
  }),
  'resource-crashed': defineUndetectedFaultMessage(({ values }, plan) => ({
    ...you('crash', `${resourceName(plan, values.resource)} on ${values.node}`),
    headline: fault(`${plainResourceName(plan, values.resource)} crashes`),
    why: plan.quorum
      ? 'The process has stopped. The cluster does not detect the failure until the next health check.'
      : 'The process has stopped. The server is standalone, so there is no cluster service to detect the failure.',
  })),
  'resource-hung': defineUndetectedFaultMessage(({ values }, plan) => ({
    ...you('simulate', `a hang of ${resourceName(plan, values.resource)} on ${values.node}`),
    headline: fault(`${plainResourceName(plan, values.resource)} hangs`),
    why: `The process is still running but does not respond. ${describeHangDetection(plan, values.resource)}`,
  })),
  'check-hung': ({ values }, plan) => ({
    ...you('simulate', `a hung health check for ${resourceName(plan, values.resource)}`),
    headline: fault(`the health check of ${plainResourceName(plan, values.resource)} hangs`),
    why: `The resource keeps working but stops responding to health checks. ${describeCheckTimeout(plan)}`,
  }),
  'resource-host-ended': {
    windowsEventIds: eventIdsForWindows2008OrLater(1230, 1146),
    describe: ({ values }, plan) => ({
      text: `${values.node} terminates the ${values.isAlone ? `resource host process for ${resourceName(plan, values.resource)}` : 'process that hosts its resources'}`,
      headline: result(
        'failed',
        `the check times out, so ${values.node} stops ${values.isAlone ? 'the resource' : 'its resources'}`,
      ),
      why: `The health check of ${resourceName(plan, values.resource)} did not finish within the DeadlockTimeout of ${describeDuration(values.waitedMs)}. ${
        values.isAlone
          ? 'This resource has run in its own process since an earlier hang, so other resources are not affected.'
          : 'All resources in that process stop, and the cluster tries to bring them online again. The cluster also sets the SeparateMonitor property, so that the unresponsive resource runs in its own process.'
      }`,
    }),
  },
  'resource-stopped-outside': defineUndetectedFaultMessage(({ values }, plan) => ({
    ...(plan.quorum
      ? you('stop', `${resourceName(plan, values.resource)} without using the cluster tools`)
      : you('stop', resourceName(plan, values.resource))),
    headline: fault(
      `${plainResourceName(plan, values.resource)} is stopped${plan.quorum ? ' outside the cluster tools' : ''}`,
    ),
    why: 'In the simulation, the process stops immediately and without errors. The next health check detects that the process is not running and reports a failure.',
  })),
  'resource-started-outside': ({ values }, plan) => ({
    ...(plan.quorum
      ? you('start', `${resourceName(plan, values.resource)} without using the cluster tools`)
      : you('start', resourceName(plan, values.resource))),
    headline: byAdministrator(`starts ${plainResourceName(plan, values.resource)}`),
    why: 'The process is running again. If no health check ran while it was stopped, no failure is recorded.',
  }),
} satisfies EventMessagesByKind<keyof ResourceEvents>;
