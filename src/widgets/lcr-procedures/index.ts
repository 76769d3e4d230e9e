export { LCR_STAGES } from './stages.ts';
export { BACKUP_SCENARIO, passiveCopyBackupOf } from './backup.ts';
export type { PassiveCopyBackup } from './backup.ts';
