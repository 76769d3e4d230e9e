/** The logic of the uptime strip and the recovery timeline. */
export { BACKUP_AGES, RECOVERY_DESIGNS, incidentOf, recoveryTextOf } from './recovery.ts';
export type { Incident, RecoveryResults } from './recovery.ts';
export { simulateRecoveries } from './simulate-recoveries.ts';
export { MTBF_STOPS, MTTR_STOPS, UPTIME_TEXT, formatMeanTime, uptimeYearOf } from './uptime.ts';
export type { UptimeYear } from './uptime.ts';
export { RECOVERY_SETTINGS, UPTIME_SETTINGS } from './settings.ts';
export type { RecoverySettings, UptimeSettings } from './settings.ts';
