import {
  passiveCopyReportOf,
  worldAt,
  type PassiveCopyReport,
  type Execution,
  type Instant,
} from '#model';
import { ownerOf, serviceOf, type ServiceStatus } from '../state/service-state.ts';

/** A snapshot of the service, owner and replication state at an instant. */
export interface RunSnapshot extends Partial<PassiveCopyReport> {
  readonly at: Instant;
  readonly service: ServiceStatus;
  readonly owner: string;
  /** The number of logs closed since the first action. Present only with a passive copy. */
  readonly logsClosed?: number;
}

export function runSnapshotAt(execution: Execution, at: Instant): RunSnapshot {
  const { plan } = execution.run;
  const world = worldAt(execution, at);
  const state = { at, service: serviceOf(plan, world), owner: ownerOf(plan, world) };
  const [copy] = plan.copies;
  if (!copy) return state;
  const report = passiveCopyReportOf({ plan, world, copy }, at);
  const firstActionAt = execution.occurrences[0]?.at ?? at;
  const initialReport = passiveCopyReportOf(
    { plan, world: worldAt(execution, firstActionAt), copy },
    firstActionAt,
  );
  return { ...state, ...report, logsClosed: Math.max(0, report.openLog - initialReport.openLog) };
}
