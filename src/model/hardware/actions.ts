import { getById } from '#helpers';
import { representsSite } from '../core/scenario/plan.ts';
import type { Actions } from '../subsystem.ts';
import { nodeActionHandler } from '../handlers.ts';
import { setDeviceWorking } from './device-failures.ts';
import { disconnectButton, failButton, reconnectButton, repairButton } from './action-buttons.ts';
import { setConnected } from './connection-state.ts';
import { freezeNode, unfreezeNode } from './freeze-node.ts';
import { restoreConnection } from './network-impairments.ts';
import { pressPowerButton } from './power.ts';
import { hasWorkingPowerFeed } from './uplinks.ts';
import { impairmentActions } from './impairment-actions.ts';

const CONNECTION_KINDS = ['network', 'cable', 'path', 'switch', 'link'] as const;
const DEVICE_KINDS = ['array', 'disk', 'controller', 'witness', 'feed'] as const;

export const hardwareActions: Actions = {
  'power-off': {
    targetKinds: ['node'],
    button: {
      label: ({ plan, part }) =>
        representsSite(plan, part) ? 'Destroy the main site' : `Power off ${part}`,
      causesFault: true,
      isAvailable: ({ world, part }) => getById(world.nodes, part).power.value === 'on',
    },
    perform: nodeActionHandler((context, node) => pressPowerButton(context, node, 'off')),
  },
  'power-on': {
    targetKinds: ['node'],
    button: {
      label: ({ part }) => `Power on ${part}`,
      isRepair: true,
      // The power button has no effect without a working power feed.
      isAvailable: ({ plan, world, part }) =>
        getById(world.nodes, part).power.value === 'off' &&
        hasWorkingPowerFeed(plan, world, part).holds,
    },
    perform: nodeActionHandler((context, node) => pressPowerButton(context, node, 'on')),
  },
  hang: {
    targetKinds: ['node'],
    button: {
      label: ({ part }) => `Freeze ${part}`,
      causesFault: true,
      isAvailable: ({ world, part }) => getById(world.nodes, part).system.value === 'up',
    },
    perform: nodeActionHandler(freezeNode),
  },
  wake: {
    targetKinds: ['node'],
    button: {
      label: ({ part }) => `Unfreeze ${part}`,
      isRepair: true,
      isAvailable: ({ world, part }) => getById(world.nodes, part).system.value === 'hung',
    },
    perform: nodeActionHandler(unfreezeNode),
  },
  cut: {
    targetKinds: CONNECTION_KINDS,
    button: disconnectButton,
    perform: (context, { part }) => setConnected(context, part, false),
  },
  mend: {
    targetKinds: CONNECTION_KINDS,
    button: reconnectButton,
    perform: (context, { part }) => restoreConnection(context, part),
  },
  ...impairmentActions,
  fail: {
    targetKinds: DEVICE_KINDS,
    button: failButton,
    perform: (context, { part }) => setDeviceWorking(context, part, false),
  },
  repair: {
    targetKinds: DEVICE_KINDS,
    button: repairButton,
    perform: (context, { part }) => setDeviceWorking(context, part, true),
  },
};
