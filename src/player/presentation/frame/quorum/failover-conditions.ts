import { getById } from '#helpers';
import { failoverPreconditionsOf, getGroupState, networkName, type Plan, type World } from '#model';
import { partitionOfNode } from '../../state/service-state.ts';
import { diagramNameOf } from '../diagram-names.ts';
import type { FailoverConditionView } from '../types.ts';

/** Another cluster member as one node sees it, with its heartbeat status on each network. */
interface PeerContact {
  readonly sender: string;
  readonly networks: readonly { readonly network: string; readonly level: string | undefined }[];
}

function contactsOf(plan: Plan, world: World, node: string): readonly PeerContact[] {
  const { peers } = getById(world.nodes, node);
  return plan.nodes.flatMap((sender, number) => {
    if (peers[number]?.value !== 'up') return [];
    const links = plan.heartbeatLinks.filter(
      (link) => link.node === node && link.sender === number,
    );
    const networks = links.map(({ network, index: link }) => ({
      network,
      level: world.heartbeatLinks[link]?.level.value,
    }));
    return [{ sender, networks }];
  });
}

/** Returns a network that still carries a peer's heartbeats after another network has lost them. */
function respondingNetworkOf({ networks }: PeerContact): string | null {
  const isSilent = networks.some(({ level }) => level === 'lost' || level === 'silent');
  const respondingLink = networks.find(({ level }) => level === 'heard');
  return isSilent && respondingLink ? respondingLink.network : null;
}

/** Explains why lost heartbeats do not make a node declare its peer down. Null if none are lost. */
export function noFailoverReason(
  plan: Plan,
  world: World,
  node: string,
): readonly [full: string, short: string] | null {
  if (getById(world.nodes, node).membershipStage.value !== 'settled') return null;
  for (const contact of contactsOf(plan, world, node)) {
    const network = respondingNetworkOf(contact);
    const peer = diagramNameOf(plan, contact.sender);
    if (network)
      return [`${peer} still responds on ${networkName(plan, network)}`, `${peer} responds`];
  }
  return null;
}

/** Returns the checklist shown on a passive node that suspects a failure of the active node. */
export function failoverConditionsOf(
  plan: Plan,
  world: World,
  node: string,
): readonly FailoverConditionView[] {
  const { service, membershipStage, system } = getById(world.nodes, node);
  const ownsGroup =
    getGroupState(partitionOfNode(world, node), plan.mainGroup).owner.value === node;
  const isRunning = service.value === 'running' && system.value === 'up';
  if (!plan.quorum || !isRunning || ownsGroup) return [];
  const suspectsFailure = contactsOf(plan, world, node).some(
    (contact) =>
      contact.networks.some(({ level }) => level !== 'heard') &&
      respondingNetworkOf(contact) === null,
  );
  if (membershipStage.value === 'settled' && !suspectsFailure) return [];
  const preconditions = failoverPreconditionsOf(plan.quorum.model, membershipStage.value);
  const currentIndex = preconditions.findIndex(({ stages }) =>
    stages.includes(membershipStage.value),
  );
  return preconditions.map(({ label, shortLabel, activity }, index) => ({
    label,
    shortLabel,
    activity,
    state: index < currentIndex ? 'done' : index === currentIndex ? 'pending' : 'not-started',
  }));
}
