// The layers of a diagram, which an article can withhold until its text introduces them.
import type { EventKind, Execution, Instant, Plan, SimulationEvent } from '#model';

export const DIAGRAM_LAYERS = [
  'logs',
  'shipping',
  'queues',
  'risk',
  'transport',
  'cluster',
] as const;

export type DiagramLayer = (typeof DIAGRAM_LAYERS)[number];

const LOG_LAYERS: readonly DiagramLayer[] = ['logs', 'shipping', 'risk'];

/** The events that change a layer which does not contain their subject. */
const FURTHER_LAYERS: Readonly<Partial<Record<EventKind, DiagramLayer>>> = {
  'copy-suspended': 'queues',
  'copying-stopped': 'queues',
  'copy-healthy': 'queues',
  'mail-sent-again': 'transport',
};

/** Returns the layers that draw an event's subject, or that change at once when it does. */
function layersOfSubject(
  plan: Plan,
  { subject: id, rule }: SimulationEvent,
): readonly DiagramLayer[] {
  const ifClustered: readonly DiagramLayer[] = plan.nodes.length > 1 ? ['cluster'] : [];
  switch (plan.parts[id]?.kind) {
    case 'node':
    case 'feed':
      return ifClustered;
    case 'network':
    case 'cable':
    case 'switch': {
      const network = plan.scenario.networks.find((one) => id.split('.').includes(one.id));
      // A missed heartbeat is also an event of a cable, but only an action changes the cable itself.
      return rule === null && network?.role !== 'internal'
        ? ['transport', ...ifClustered]
        : ifClustered;
    }
    case 'array':
    case 'controller':
    case 'path':
      return [...LOG_LAYERS, ...ifClustered];
    case 'disk': {
      const { holds } = plan.diskOf[id] ?? {};
      return holds === 'quorum' ? ['cluster'] : holds === 'logs' ? LOG_LAYERS : [];
    }
    case 'storage-group':
    case 'service':
      return LOG_LAYERS;
    case 'resource':
      return plan.resources[id]?.type === 'information-store' ? ['logs'] : [];
    default:
      return [];
  }
}

/** Returns the instant at which a run first changes each layer. The layer must be visible from then on. */
export function layerChangeTimesOf({
  run,
  occurrences,
}: Execution): Readonly<Partial<Record<DiagramLayer, Instant>>> {
  const times: Partial<Record<DiagramLayer, Instant>> = {};
  for (const event of occurrences)
    for (const layer of layersOfSubject(run.plan, event).concat(FURTHER_LAYERS[event.kind] ?? []))
      times[layer] ??= event.at;
  return times;
}
