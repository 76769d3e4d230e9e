// Compares the traffic that a diagram draws with the state of the model.
import { getById } from '#helpers';
import {
  canReachOnNetwork,
  databaseFilesOf,
  isConnectedToNetwork,
  isMounted,
  type Plan,
  type World,
} from '#model';
import type { Frame } from '#presentation';

type Check = readonly [problem: string, isTrue: boolean];
type Server = World['nodes'][number];

const ANSWERED = '.requests:not([data-failing])';

const isRunning = ({ system }: Server): boolean => ['up', 'shutting-down'].includes(system.value);

function hasActiveData(plan: Plan, world: World, frame: Frame, { id, index }: Server): boolean {
  if (frame.databases)
    return world.databaseCopies.some((copy) => isMounted(copy) && copy.node === index);
  if (plan.databases.length === 0) return frame.owner === id;
  return plan.databases.some((database) => databaseFilesOf(world, database).mountedBy === id);
}

function checkRequests(diagram: Element, frame: Frame, plan: Plan, world: World): readonly Check[] {
  const { routes, isIdle } = frame.traffic;
  const has = (selector: string): boolean => diagram.querySelector(selector) !== null;
  const service = world.service.value;
  const wires = routes.flatMap(({ cable, path }) => [cable, path]);
  return [
    [
      'answered requests disagree with the service',
      has(ANSWERED) !== (!isIdle && service !== 'down'),
    ],
    ['requests fail although the service is online', service === 'online' && has('.refusals')],
    ['no request fails in an outage', service === 'down' && !isIdle && !has('.refusals')],
    ...[...diagram.querySelectorAll('.wire-part > .requests')].map(({ parentElement }): Check => [
      'requests leave their route',
      !wires.includes(parentElement?.dataset['part'] ?? ''),
    ]),
    ...routes.flatMap(({ node, failsAt, cable, path, switch: switchId }): Check[] => {
      const server = getById(world.nodes, node);
      const canAnswer =
        isRunning(server) &&
        hasActiveData(plan, world, frame, server) &&
        isConnectedToNetwork(plan, world, server, frame.publicNetwork.id).holds;
      return [
        [`${node} cannot answer`, !failsAt && !canAnswer],
        [`requests cross ${cable}`, !!cable && world.cables[cable]?.value !== 'connected'],
        [
          `requests cross ${switchId}`,
          !!switchId && world.switches[switchId]?.value !== 'connected',
        ],
        [
          `requests cross ${path}`,
          !!path &&
            (!!failsAt || !path.startsWith(node) || world.paths[path]?.value !== 'connected'),
        ],
      ];
    }),
  ];
}

function checkHearts(diagram: Element, frame: Frame, plan: Plan, world: World): readonly Check[] {
  return [...diagram.querySelectorAll<HTMLElement>('.heartbeat-icons')].flatMap((hearts) => {
    const slot = hearts.closest('.server-slot')?.querySelector<HTMLElement>('[data-server]');
    const ends = slot ? [getById(world.nodes, slot.dataset['server'] ?? '')] : world.nodes;
    const network =
      hearts.closest<HTMLElement>('[data-part]')?.dataset['part'] ?? frame.publicNetwork.id;
    return ends.flatMap((sender, end): Check[] => {
      const beat = hearts.dataset[end === 0 ? 'forward' : 'back'];
      const receiver = ends[1 - end];
      return [
        [
          `${sender.id} sends no heartbeats`,
          !!beat && !(isRunning(sender) && sender.service.value === 'running'),
        ],
        [
          `hearts cross a break in ${network}`,
          beat === 'received' &&
            !!receiver &&
            !canReachOnNetwork(plan, world, sender, receiver, network).holds,
        ],
      ];
    });
  });
}

export function findTrafficProblems(...state: Parameters<typeof checkRequests>): readonly string[] {
  return [...checkRequests(...state), ...checkHearts(...state)].flatMap(([problem, isTrue]) =>
    isTrue ? problem : [],
  );
}
