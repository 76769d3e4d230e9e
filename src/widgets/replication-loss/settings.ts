import { choiceSetting, type SettingValues } from '../figure-settings.ts';

/** The setting of the figures that step through a failure and an activation. */
export const STEP_SETTINGS = {
  step: choiceSetting(
    ['before', 'failure', 'activation'],
    'The step to show: before the disk failure, after it, or after the activation (the default).',
  ),
};
export type StepSettings = SettingValues<typeof STEP_SETTINGS>;

export const ONE_CHANGE_SETTINGS = {
  after: choiceSetting(
    ['write', 'close', 'copy', 'inspect', 'replay'],
    'The last step of log shipping that the draft has completed. The default is "write".',
  ),
  queues: choiceSetting(
    ['hidden', 'shown'],
    'Whether the copy and replay queue lengths appear. The default is "hidden".',
  ),
  disk: choiceSetting(
    ['log', 'database'],
    'The disk of the active copy that fails. By default, neither disk fails.',
  ),
  ...STEP_SETTINGS,
};
export type OneChangeSettings = SettingValues<typeof ONE_CHANGE_SETTINGS>;

export const DUMPSTER_SETTINGS = {
  suspended: choiceSetting(
    ['5m', '10m', '15m', '20m', '30m', '45m', '1h', '90m', '2h', '3h', '4h', '6h', '8h'],
    'How long replication is suspended before the log disk fails.',
  ),
};
export type DumpsterSettings = SettingValues<typeof DUMPSTER_SETTINGS>;

export const DAMAGE_SETTINGS = {
  moment: choiceSetting(
    ['before', 'accident', 'replay'],
    'The moment to show: before the accident, after it, or after the replay (the default).',
  ),
};
export type DamageSettings = SettingValues<typeof DAMAGE_SETTINGS>;
