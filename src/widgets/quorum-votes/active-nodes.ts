import {
  activeSitesOf,
  applyQuorumAction,
  initialQuorumState,
  type QuorumState,
} from './quorum-state.ts';

function activeNodesAfter(previous: readonly string[], quorumState: QuorumState): string[] {
  return activeSitesOf(quorumState).flatMap((site) => {
    const running = quorumState.cluster.servers.filter(
      (server) => server.isOn && server.site === site,
    );
    return (running.find(({ id }) => previous.includes(id)) ?? running[0])?.id ?? [];
  });
}

/** Returns the node that runs the service in each active site. The service never fails back. */
export function activeNodesOf({ design, actions }: QuorumState): readonly string[] {
  let quorumState = initialQuorumState(design);
  let active = activeNodesAfter([], quorumState);
  for (const action of actions) {
    quorumState = applyQuorumAction(quorumState, action);
    active = activeNodesAfter(active, quorumState);
  }
  return active;
}
