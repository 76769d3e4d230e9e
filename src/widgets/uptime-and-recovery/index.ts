/** The logic of the uptime strip, the recovery timeline and the sequence view. */
export { BACKUP_AGES, RECOVERY_DESIGNS, incidentOf, recoveryTableOf } from './recovery.ts';
export type { Incident, RecoveryResults } from './recovery.ts';
export {
  arbitrationSequencesOf,
  describeSequence,
  hasArbiter,
  sequenceRunsOf,
} from '../failover-steps/sequence.ts';
export type { ArbitrationSequence, SequenceRequest } from '../failover-steps/sequence.ts';
export { simulateRecoveries } from './simulate-recoveries.ts';
export { MTBF_STOPS, MTTR_STOPS, UPTIME_NOTE, formatMeanTime, uptimeYearOf } from './uptime.ts';
export type { UptimeYear } from './uptime.ts';
export { resourceHistoriesAt } from '../failover-steps/resource-history.ts';
export type { ResourceHistory } from '../failover-steps/resource-history.ts';
