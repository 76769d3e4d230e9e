import {
  SettingError,
  choiceSetting,
  hoursSetting,
  type SettingValues,
} from '../figure-settings.ts';

const anyAge = hoursSetting(
  '1h',
  '24h',
  'The time from the last backup to the failure, from "1h" to "24h" in steps of 30 minutes.',
);

function parseBackupAge(text: string): number {
  const hours = anyAge.parse(text);
  if (Number.isInteger(hours * 2)) return hours;
  throw new SettingError(`"${text}" cannot be used here; use a multiple of 30 minutes`);
}

export const UPTIME_SETTINGS = {
  mtbf: hoursSetting('7d', '365d', 'The mean time between failures, from "7d" to "365d".'),
  mttr: hoursSetting('1m', '3d', 'The mean time to repair, from "1m" to "3d".'),
};
export type UptimeSettings = SettingValues<typeof UPTIME_SETTINGS>;

export const RECOVERY_SETTINGS = {
  design: choiceSetting(['backup', 'lcr', 'scc', 'ccr'], 'The design whose disks fail.'),
  age: { ...anyAge, parse: parseBackupAge },
  rpo: hoursSetting('1s', '6h', 'The recovery point objective, from "1s" to "6h".'),
  rto: hoursSetting('1s', '10h', 'The recovery time objective, from "1s" to "10h".'),
};
export type RecoverySettings = SettingValues<typeof RECOVERY_SETTINGS>;
