import { getOrThrow } from '#helpers';
import type { Refusal } from '../core/wording/refusals.ts';
import { cableId } from '../core/scenario/components.ts';
import type { Plan } from '../core/scenario/plan.ts';
import type { RunContext } from '../subsystem.ts';
import { setComponentState, cloneStateMapBeforeWrite } from './set-component-state.ts';
import type { ConnectionState } from './state.ts';
import { describeCableLoss, describePathLoss, describeSwitchLoss } from './redundancy-messages.ts';

function cableEventValues({ scenario, nodes, uplinks }: Plan, cable: string) {
  for (const { id: network } of scenario.networks) {
    const owningNode = nodes.find((node) =>
      getOrThrow(uplinks, cableId(node, network)).some((link) => link.cable === cable),
    );
    if (owningNode !== undefined) return { node: owningNode, network, cable };
  }
  throw new Error(`cable ${cable} does not belong to any node`);
}

function pathEventValues({ nodes, paths }: Plan, path: string) {
  const node =
    nodes.find((candidate) => getOrThrow(paths, candidate).some(({ id }) => id === path)) ?? '';
  return { node, path };
}

/**
 * Disconnects or reconnects a network, site link, switch, cable or storage path. Refused if the
 * component is already in that state. Reconnecting a cable does not restore a disconnected network.
 */
export function setConnected(
  context: RunContext,
  part: string,
  isConnected: boolean,
): Refusal | null {
  const { world, plan } = context;
  const eventSuffix = isConnected ? 'mended' : 'cut';
  const value = isConnected ? 'connected' : 'cut';
  switch (getOrThrow(plan.parts, part).kind) {
    case 'network': {
      const values = { network: part };
      const state = isConnected ? 'up' : 'cut';
      return setComponentState(context, cloneStateMapBeforeWrite(world, 'networks'), part, state, {
        kind: `network-${eventSuffix}`,
        part,
        values,
      });
    }
    case 'link': {
      const values = { link: part };
      // There is only one site link, so its state is not keyed by ID.
      return setComponentState(context, world as Record<'link', ConnectionState>, 'link', value, {
        kind: `link-${eventSuffix}`,
        part,
        values,
      });
    }
    case 'switch': {
      const values = { switch: part };
      return setComponentState(context, cloneStateMapBeforeWrite(world, 'switches'), part, value, {
        kind: `switch-${eventSuffix}`,
        part,
        values,
        why: () => (isConnected ? '' : describeSwitchLoss(context, part)),
      });
    }
    case 'path': {
      const values = pathEventValues(plan, part);
      return setComponentState(context, cloneStateMapBeforeWrite(world, 'paths'), part, value, {
        kind: `path-${eventSuffix}`,
        part,
        values,
        why: () => (isConnected ? '' : describePathLoss(context, values.node, part)),
      });
    }
    default: {
      const values = cableEventValues(plan, part);
      return setComponentState(context, cloneStateMapBeforeWrite(world, 'cables'), part, value, {
        kind: `cable-${eventSuffix}`,
        part,
        values,
        why: () => (isConnected ? '' : describeCableLoss(context, values)),
      });
    }
  }
}
