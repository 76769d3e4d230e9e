import { defineUndetectedFaultMessage } from '../handlers.ts';
import { fault, repair } from '../core/wording/headlines.ts';
import { connectionName } from '../core/wording/names.ts';
import { describeDuration } from '../core/wording/time.ts';
import type { EventMessagesByKind } from '../subsystem.ts';
import type { ImpairmentEvents } from './events.ts';
import { you } from '../core/wording/reader-actions.ts';

export const impairmentEventMessages = {
  'traffic-filtered': defineUndetectedFaultMessage(({ values }, plan) => ({
    ...you('block', `heartbeats on ${connectionName(plan, values.part)}`),
    headline: fault(`a firewall blocks heartbeats on ${connectionName(plan, values.part)}`),
    why: 'A firewall drops packets sent to UDP port 3343. Other traffic is not affected, and the network adapters still show as connected.',
  })),
  'traffic-stopped': defineUndetectedFaultMessage(({ values }, plan) => ({
    ...you('block', `all traffic on ${connectionName(plan, values.part)}`),
    headline: fault(`all traffic stops on ${connectionName(plan, values.part)}`),
    why: 'No traffic gets through. However, the physical link stays up, so Windows still reports the network as connected.',
  })),
  'traffic-lossy': defineUndetectedFaultMessage(({ values }, plan) => ({
    ...you('drop', `${values.percent}% of heartbeats on ${connectionName(plan, values.part)}`),
    headline: fault(`${connectionName(plan, values.part)} drops ${values.percent}% of heartbeats`),
    why: 'The cluster tolerates a single missed heartbeat. It reacts only when several are missed in a row.',
  })),
  'traffic-delayed': defineUndetectedFaultMessage(({ values }, plan) => ({
    ...you(
      'delay',
      `replies on ${connectionName(plan, values.part)} by ${describeDuration(values.delayMs)}`,
    ),
    headline: fault(
      `${connectionName(plan, values.part)} delays replies by ${describeDuration(values.delayMs)}`,
    ),
    why: 'A heartbeat counts as missed if its reply arrives after the next heartbeat has been sent.',
  })),
  'traffic-freed': ({ values }, plan) => ({
    ...you('clear', `the network faults on ${connectionName(plan, values.part)}`),
    headline: repair(`the faults on ${connectionName(plan, values.part)} are cleared`),
    why: 'Packets are no longer blocked, dropped or delayed.',
  }),
} satisfies EventMessagesByKind<keyof ImpairmentEvents>;
