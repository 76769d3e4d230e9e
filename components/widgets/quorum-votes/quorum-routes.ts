import {
  activeNodesOf,
  MAIN_SITES,
  quorumToneOf,
  type QuorumState,
} from '#widgets/quorum-votes/index.ts';
import type { SiteRoute } from '../../shared/diagram/sites/NetworkRequests.tsx';

/**
 * Returns the route to each active node in the two main sites. Without quorum, a running node in
 * the first site refuses the requests. An outcome that depends on chance has no route.
 */
export function quorumRoutesOf(quorumState: QuorumState): readonly SiteRoute[] {
  const { servers } = quorumState.cluster;
  const wired = MAIN_SITES.flatMap((site) => servers.filter((server) => server.site === site));
  const active = activeNodesOf(quorumState);
  if (active.length > 0 || quorumToneOf(quorumState) !== 'failed')
    return wired.flatMap(({ id }) => (active.includes(id) ? { node: id, failsAt: null } : []));
  const nearest = wired.find(({ site, isOn }) => site === 'first' && isOn);
  return nearest ? [{ node: nearest.id, failsAt: 'server' }] : [];
}
