import type { Frame } from '#presentation';

export const DIAGRAM_LAYOUTS = ['replication', 'sites', 'storage'] as const;

export type DiagramLayoutName = (typeof DIAGRAM_LAYOUTS)[number];

/** Returns the layout that follows from the cluster's structure. It is the same in every frame. */
export function diagramLayoutOf(frame: Frame): DiagramLayoutName {
  const { copy, nodes, sites, witness, replicas, databases } = frame;
  if (copy) return 'replication';
  const needsSites =
    nodes.length > 2 || sites.length > 0 || (witness ?? replicas ?? databases) !== null;
  return needsSites ? 'sites' : 'storage';
}
