/** The data and text alternatives of the static pictures that show no simulated moment. */
export { describeDesign, designOf } from './design.ts';
export type { Design, DesignServer } from './design.ts';
export {
  BACKUP_SCENARIO,
  EXCHANGE_DESIGNS,
  passiveCopyBackupOf,
  SPLIT_BRAIN_NOTE,
  SPLIT_BRAIN_PANELS,
} from './descriptions.ts';
export type { PassiveCopyBackup } from './descriptions.ts';
