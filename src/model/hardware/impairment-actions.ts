import { getById } from '#helpers';
import { cableId } from '../core/scenario/components.ts';
import type {
  ActionDefinition,
  Actions,
  ActionWithNumericArgument,
  ButtonDefinition,
  ButtonContext,
} from '../subsystem.ts';
import { connectionName } from '../core/wording/names.ts';
import { addImpairment, isImpaired } from './network-impairments.ts';
import { isInterfaceHealthy } from './reachability.ts';

const BLOCKABLE_KINDS = ['network', 'cable', 'link'] as const;
const SHARED_MEDIUM_KINDS = ['network', 'link'] as const;

/** True if a network or site link carries heartbeats. */
function hasHeartbeats({ plan, part, kind }: ButtonContext): boolean {
  return plan.quorum !== null && (kind === 'link' || plan.internalNetworks.includes(part));
}

/** True if another network can carry every heartbeat. All networks share the link between sites. */
function hasSpareNetwork({ plan, world, part, kind }: ButtonContext): boolean {
  const isHealthy = (network: string): boolean =>
    !isImpaired(world, network) &&
    world.nodes.every(
      (node) =>
        isInterfaceHealthy(plan, world, node, network).holds &&
        !isImpaired(world, cableId(node.id, network)),
    );
  return kind === 'network' && plan.internalNetworks.some((id) => id !== part && isHealthy(id));
}

/** True if neither the heartbeats nor the clients need a network. */
function isRedundantNetwork(buttonContext: ButtonContext): boolean {
  const { plan, part } = buttonContext;
  return (
    hasSpareNetwork(buttonContext) && getById(plan.scenario.networks, part).role === 'internal'
  );
}

/** Creates the button for a firewall, loss or delay fault. Hidden if all traffic is blocked. */
function impairmentButton(
  label: (name: string) => string,
  isAvailable: (buttonContext: ButtonContext) => boolean,
  argument?: string,
): ButtonDefinition {
  return {
    label: ({ plan, part }) => label(connectionName(plan, part)),
    causesFault: true,
    isLatent: hasSpareNetwork,
    isAvailable: (buttonContext) =>
      buttonContext.world.impairments[buttonContext.part]?.value.passes !== 'nothing' &&
      isAvailable(buttonContext),
    ...(argument !== undefined && { argumentChoices: () => [argument] }),
  };
}

/** Actions that impair traffic without physically disconnecting anything. */
export const impairmentActions = {
  firewall: {
    targetKinds: BLOCKABLE_KINDS,
    button: impairmentButton(
      (name) => `Block heartbeats on ${name}`,
      (buttonContext) =>
        hasHeartbeats(buttonContext) &&
        buttonContext.world.impairments[buttonContext.part]?.value.passes !== 'all-but-heartbeats',
    ),
    perform: (context, { part }) =>
      addImpairment(context, part, { passes: 'all-but-heartbeats' }, [
        'traffic-filtered',
        { part },
      ]),
  },
  isolate: {
    targetKinds: BLOCKABLE_KINDS,
    button: {
      ...impairmentButton(
        (name) => `Block all traffic on ${name}`,
        ({ kind }) => kind !== 'cable',
      ),
      isLatent: isRedundantNetwork,
    },
    perform: (context, { part }) =>
      addImpairment(context, part, { passes: 'nothing' }, ['traffic-stopped', { part }]),
  },
  lose: {
    targetKinds: SHARED_MEDIUM_KINDS,
    amountUnit: 'percent',
    button: impairmentButton(
      (name) => `Drop 30% of heartbeats on ${name}`,
      (buttonContext) =>
        hasHeartbeats(buttonContext) &&
        !buttonContext.world.impairments[buttonContext.part]?.value.lost,
      '30%',
    ),
    perform: (context, { part, amount }) =>
      addImpairment(context, part, { lost: amount }, ['traffic-lossy', { part, percent: amount }]),
  } satisfies ActionDefinition<ActionWithNumericArgument>,
  delay: {
    targetKinds: SHARED_MEDIUM_KINDS,
    amountUnit: 'duration',
    button: impairmentButton(
      (name) => `Delay replies on ${name}`,
      (buttonContext) =>
        hasHeartbeats(buttonContext) &&
        !buttonContext.world.impairments[buttonContext.part]?.value.delay,
      '2s',
    ),
    perform: (context, { part, amount }) =>
      addImpairment(context, part, { delay: amount }, [
        'traffic-delayed',
        { part, delayMs: amount },
      ]),
  } satisfies ActionDefinition<ActionWithNumericArgument>,
} satisfies Actions;
