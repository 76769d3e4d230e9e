// Says which names a scenario's diagram can draw, so that the content check can warn about the others.
import type { Plan } from '#model';
import { diagramLayoutOf, MAX_COLUMNS } from '../frame/diagram-layout.ts';
import { hasCopies } from '../frame/server-rows.ts';
import type { Frame } from '../frame/types.ts';
import type { DetailLevel } from './diagram-view.ts';
import { layersOfDiagram } from './layers.ts';
import { partsNamed } from './part-names.ts';

type Identified = { readonly id: string } | null | undefined;

function storagePartsOf(frame: Frame): readonly Identified[] {
  const { copy, storage, nodes } = frame;
  if (copy)
    return [
      { id: copy.group },
      ...copy.logShipping.sides.flatMap((side) => [
        side.logDisk,
        side.database.disk,
        side.path,
        side.role === 'passive' ? side.replicationService : null,
      ]),
    ];
  const paths = nodes.flatMap((node) => node.paths);
  return [storage, ...storage.disks, ...(storage.controllers ?? []), ...paths];
}

/** Resources of one kind share a row, which has the ID of the most important. */
function resourcesOf(frame: Frame, detail: DetailLevel): readonly Identified[] {
  const { nodes, copy, heartbeats } = frame;
  const rows = nodes.flatMap((node) => node.rows);
  if (copy || nodes.length === 1) {
    const other = copy ? heartbeats.length > 0 && 'identity' : 'database';
    return rows.filter(({ kind }) => kind === 'services' || kind === other);
  }
  if (hasCopies(frame) || detail === 'first') return [];
  if (diagramLayoutOf(frame) === 'sites')
    return nodes.length < MAX_COLUMNS || detail === 'resources' ? rows : [];
  return detail === 'resources' && nodes.length === 2
    ? nodes.flatMap((node) => node.resources)
    : rows;
}

function componentsOf(frame: Frame, detail: DetailLevel): readonly Identified[] {
  const { nodes, publicNetwork, heartbeats, sites, databases, replicas } = frame;
  return [
    ...nodes.flatMap((node) => [node, ...node.cables]),
    publicNetwork,
    ...publicNetwork.switches,
    ...frame.privateSwitches,
    ...frame.feeds,
    ...heartbeats.map(({ network }) => ({ id: network })),
    ...storagePartsOf(frame),
    sites.length > 0 ? { id: 'link' } : null,
    frame.witness,
    ...resourcesOf(frame, detail),
    detail === 'first' || layersOfDiagram(frame).includes('name')
      ? { id: frame.clusteredServer.group }
      : null,
    ...(databases?.rows.flatMap((row) => row.copies) ?? []),
    ...(replicas?.replicas.map(({ instance }) => ({ id: instance })) ?? []),
  ];
}

/** True if a name stands for something that the diagram draws, at least in some states. */
export function isDrawn(plan: Plan, frame: Frame, detail: DetailLevel, name: string): boolean {
  const components = new Set(componentsOf(frame, detail).map((part) => part?.id));
  return partsNamed(frame, name).some((part) => {
    const kind = plan.parts[part]?.kind;
    // Only a widget draws the error log.
    if (!kind) return part !== 'error log';
    // After a failover, the other node shows its Replication service.
    return components.has(part) || (kind === 'service' && frame.heartbeats.length > 0);
  });
}
