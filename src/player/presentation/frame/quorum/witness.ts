import {
  isShareLocked,
  nextWitnessRetryTime,
  ownNameOfWitness,
  remoteWitnessTypeOf,
  type Instant,
  type World,
  type Execution,
} from '#model';
import { describeElapsedTime } from '../../phrases/elapsed-time.ts';
import { diagramNameOf } from '../diagram-names.ts';
import type { WitnessView } from '../types.ts';

/** Returns the node that is currently arbitrating for the quorum disk or witness. */
export function arbitratingNodeOf({ nodes }: World): World['nodes'][number] | undefined {
  return nodes.find(
    ({ id, membershipStage, leader }) =>
      ['challenging', 'reserved'].includes(membershipStage.value) && leader === id,
  );
}

/** Describes a witness that no node holds. An earlier claim still keeps outdated nodes out. */
function unlockedStateOf(
  { run: { plan }, occurrences }: Execution,
  world: World,
): Pick<WitnessView, 'tone' | 'statusText' | 'outdatedNodes' | 'lockHolder'> {
  const outdated = world.nodes.filter(
    ({ configuration, system }) => configuration.value === 'old' && system.value === 'up',
  );
  const outdatedNodes = outdated.map(({ id }) => diagramNameOf(plan, id));
  const claim = occurrences[Math.max(...outdated.map(({ configuration }) => configuration.cause))];
  return claim?.kind === 'quorum-reserved'
    ? {
        tone: 'pending',
        statusText: `claimed by ${diagramNameOf(plan, claim.values.node)}`,
        lockHolder: claim.values.node,
        outdatedNodes,
      }
    : { tone: outdated.length > 0 ? 'pending' : 'online', statusText: 'not locked', outdatedNodes };
}

/** Returns the view model of the remote witness, if any. Times count from the first event. */
export function witnessView(execution: Execution, world: World, at: Instant): WitnessView | null {
  const { plan } = execution.run;
  const { witness } = plan.scenario;
  if (!witness) return null;
  const { icon, stateIn } = remoteWitnessTypeOf(plan.scenario);
  const { isWorking, holder } = stateIn(world, witness.id);
  // After a switchover, only the evicted members' configuration still has this witness.
  const partition =
    [world, ...world.partitions].find(
      ({ alternateWitnessSite }) => alternateWitnessSite === null,
    ) ?? world;
  const retryAt = nextWitnessRetryTime(plan, partition, at);
  const baseView = {
    id: witness.id,
    name: ownNameOfWitness(plan.scenario) && diagramNameOf(plan, witness.id),
    icon,
    lockingNode: null,
    isRetryPending: isWorking && retryAt !== null,
  };
  if (retryAt !== null) {
    const shortStatusText = `retry at ${describeElapsedTime(retryAt, execution.occurrences[0]?.at ?? at)}`;
    return {
      ...baseView,
      tone: 'failed',
      statusText: `failed, ${shortStatusText}`,
      shortStatusText,
    };
  }
  if (!isWorking) return { ...baseView, tone: 'failed', statusText: 'unavailable' };
  // A lock on a witness that has no vote does not affect quorum.
  if (!partition.voters.value.includes(witness.id))
    return {
      ...baseView,
      tone: 'offline',
      statusText: 'not voting (dynamic witness)',
      shortStatusText: 'not voting',
    };
  const heldVerb = isShareLocked(plan, world) ? 'locked' : 'owned';
  if (holder !== null)
    return {
      ...baseView,
      lockingNode: holder,
      lockHolder: isShareLocked(plan, world) ? holder : undefined,
      tone: 'online',
      statusText: `${heldVerb} by ${diagramNameOf(plan, holder)}`,
    };
  const challenger = arbitratingNodeOf(world);
  return challenger
    ? {
        ...baseView,
        lockingNode: challenger.id,
        lockHolder: challenger.id,
        tone: 'pending',
        statusText: `claimed by ${diagramNameOf(plan, challenger.id)}`,
      }
    : { ...baseView, ...unlockedStateOf(execution, world) };
}
