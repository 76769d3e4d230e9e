import type { Frame } from '../frame/types.ts';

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
        side.replicationService,
      ]),
    ];
  const paths = nodes.flatMap((node) => node.paths);
  return [storage, ...storage.disks, ...(storage.controllers ?? []), ...paths];
}

/** Returns the IDs of the components that a scenario's diagram draws, given its first frame. */
export function drawnPartsOf(frame: Frame): ReadonlySet<string> {
  const { nodes, publicNetwork, heartbeats, sites, databases, replicas } = frame;
  const parts: readonly Identified[] = [
    ...nodes.flatMap((node) => [node, ...node.cables, ...node.resources, ...node.rows]),
    publicNetwork,
    ...publicNetwork.switches,
    ...frame.privateSwitches,
    ...frame.feeds,
    ...heartbeats.map(({ network }) => ({ id: network })),
    ...storagePartsOf(frame),
    ...sites,
    sites.length > 0 ? { id: 'link' } : null,
    frame.witness,
    frame.copy?.logStream ? null : { id: frame.clusteredServer.group },
    ...(databases?.rows.flatMap((row) => [row, ...row.copies]) ?? []),
    ...(replicas?.replicas.map(({ instance }) => ({ id: instance })) ?? []),
  ];
  return new Set(parts.flatMap((part) => part?.id ?? []));
}
