// The redundancy that is missing while the service is online.
import { formatAction, passiveCopyReportOf, predictDiskFullTime, verbOf } from '#model';
import { hasSecondCopy } from '../../state/data-at-risk.ts';
import { canSwitchOver } from '../../recovery/recovery-actions.ts';
import {
  initialSituationOf,
  outageAfter,
  situationAt,
  type Situation,
} from '../../recovery/trial.ts';
import { statements, type Statement } from '../statement.ts';
import { hasRestoration } from './events.ts';
import { membersOf, riskOfServerFailure } from './protection.ts';
import { incidentActionsOf, type DiagnosisContext } from './context.ts';

/** The longest copy queue that needs no warning. */
const NORMAL_COPY_QUEUE = 3;

export function riskToCopy({ execution, situation }: DiagnosisContext): Statement | undefined {
  const { plan, world, at } = situation;
  for (const copy of plan.copies) {
    if (!hasSecondCopy({ plan, world, copy })) return { id: 'no-second-copy' };
    const { copyStatus, copyQueue: count } = passiveCopyReportOf({ plan, world, copy }, at);
    if (copyStatus !== 'Healthy' && copyStatus !== 'Initializing')
      return { id: 'copying-stopped', part: copy.id, count };
    if (count <= NORMAL_COPY_QUEUE) continue;
    // If a scenario starts with a long queue, the queue is news only once it has more than doubled.
    const start = situationAt(execution, plan.scenario.start);
    const usual = passiveCopyReportOf({ ...start, copy }, start.at).copyQueue;
    if (count > 2 * usual + NORMAL_COPY_QUEUE) return { id: 'copy-queue', part: copy.id, count };
  }
  return undefined;
}

function riskOfFullDisk(situation: Situation): Statement | undefined {
  const { world, at } = situation;
  for (const disk of world.disks) {
    const fullAt = predictDiskFullTime(situation, disk, at);
    if (fullAt !== null && fullAt > at)
      return { id: 'disk-filling', part: disk.id, ms: fullAt - at };
  }
  return undefined;
}

/** If a server's failure has interrupted nothing, the ending has already said that it is down. */
function removedNodesOf({
  situation: { plan, world },
  recent,
}: DiagnosisContext): Statement | undefined {
  const parts = world.nodes
    .filter(({ system, service }) =>
      system.value === 'up' ? service.value === 'stopped' : hasRestoration(recent),
    )
    .map(({ id }) => id);
  return plan.quorum && parts.length > 0 ? { id: 'outside', parts } : undefined;
}

/** Names a part that failed in the latest incident and that the cluster cannot do without. */
function singlePointOf(state: DiagnosisContext): Statement | undefined {
  const { plan } = state.situation;
  if (!plan.quorum || state.faults.length > 0) return undefined;
  const part = incidentActionsOf(state).find(({ action }) => {
    const isHardware = verbOf(action) === 'fail' || verbOf(action) === 'cut';
    const outage = isHardware && outageAfter(initialSituationOf(plan), formatAction(action));
    return outage && !canSwitchOver(outage);
  })?.action.part;
  return part ? { id: 'single-point', part } : undefined;
}

/** Returns the gaps in the protection, the most serious first. */
export function risksOf(state: DiagnosisContext): readonly Statement[] {
  const { situation } = state;
  const nextFailure = riskOfServerFailure(state);
  if (nextFailure && membersOf(situation).length === 1) return [{ id: 'no-spare' }, nextFailure];
  const copyRisk = riskToCopy(state);
  const lacksVotes = nextFailure?.id === 'next-failure' && nextFailure.blocker === 'no-quorum';
  return statements(
    singlePointOf(state),
    copyRisk ?? nextFailure ?? removedNodesOf(state) ?? riskOfFullDisk(situation),
    // A missing copy explains why the active node is needed, but not why the other one is.
    copyRisk && lacksVotes && nextFailure,
  );
}
