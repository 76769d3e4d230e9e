import { describeDuration, nameOf, worldAt } from '#model';
import { hasDagDatabases } from '../frame/dag-databases.ts';
import { runCostAt } from './run-cost.ts';
import { ownerOf } from './service-state.ts';
import { describeData } from './describe-loss.ts';
import type { NarratedRun } from '../narration/narrated-run.ts';

/** Describes whether an availability group failed over, returned or stayed on its primary. */
function describePrimary({ plan, execution, timeline }: NarratedRun): string {
  const owner = ownerOf(plan, worldAt(execution, execution.steadyAt));
  const name = nameOf(plan, owner);
  if (owner !== plan.subject.owner) return `fails over to ${name}`;
  const hasFailedOver = timeline.owner.some(({ value }) => value !== owner && value !== 'none');
  return hasFailedOver ? `fails over, then fails back to ${name}` : `${name} stays primary`;
}

/** True if a DAG database is mounted on more than one server at the end of a run. */
function endsInSplitBrain(run: NarratedRun): boolean {
  return run.frameAt(run.end).databases?.rows.some(({ owners }) => owners > 1) ?? false;
}

/** Summarises the downtime and data loss of a run in a few words, for a table cell. */
export function describeResultBriefly(run: NarratedRun): string {
  const { plan, isRestored } = run;
  const { downtimeMs, lost, atRisk } = runCostAt(run);
  const outage = downtimeMs === 0 ? 'no outage' : `${describeDuration(downtimeMs)} of downtime`;
  const amount = describeData(lost);
  const loss = amount && `; ${amount} lost`;
  if (plan.scenario.replicas.length > 0)
    return `${isRestored ? `${outage}; ${describePrimary(run)}` : 'no automatic recovery'}${loss}`;
  if (hasDagDatabases(plan) && isRestored && endsInSplitBrain(run)) return 'ends in split-brain';
  const downtimeText = isRestored || downtimeMs === 0 ? outage : 'no automatic recovery';
  const risk = describeData({ sinceBackup: atRisk.sinceBackup, mailboxes: atRisk.mailboxes });
  return downtimeText + (loss || (risk ? `; ${risk} at risk` : '; no data loss'));
}
