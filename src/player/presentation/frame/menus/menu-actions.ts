import { availableActions, isServerDestroyed } from '#model';

/** Returns a part's actions. Nothing can be done to a destroyed server or to its hardware. */
export const menuActionsOf: typeof availableActions = (context, part) => {
  const { nodes, localNodeOf, scenario } = context.plan;
  const server =
    nodes.find((node) => part === node || part.startsWith(`${node}.`)) ??
    scenario.arrays.find(({ id }) => id === part)?.node ??
    nodes[localNodeOf[scenario.disks.findIndex(({ id }) => id === part)] ?? -1];
  return server && isServerDestroyed(context, server) ? [] : availableActions(context, part);
};
