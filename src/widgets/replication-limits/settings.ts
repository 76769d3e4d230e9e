import { choiceSetting, type SettingValues } from '../figure-settings.ts';

/** Each figure has a control for one of these settings. */
export const SWEEP_SETTINGS = {
  dial: choiceSetting(
    ['0', '3', '6', 'force'],
    'The number of missing logs allowed, or "force" for a manual mount. The default is "6".',
  ),
  lost: choiceSetting(
    ['1', '2', '3', '4', '5', '6', '7', '8', '9', '10', '11', '12', '13'],
    'The number of logs that the failover lost. The default is "6".',
  ),
  lag: choiceSetting(
    ['0s', '2h', '4h', '6h', '8h', '12h', '16h', '20h', '24h'],
    'The replay lag. The default is "24h".',
  ),
  time: choiceSetting(
    [
      '09:00',
      '10:00',
      '11:00',
      '12:00',
      '13:00',
      '14:00',
      '15:00',
      '16:00',
      '17:00',
      '18:00',
      '19:00',
      '20:00',
    ],
    'The time of day at which the main site fails. The default is "17:00".',
  ),
};
export const DIVERGENCE_SETTINGS = {
  logs: choiceSetting(
    ['compared', 'diverged', 'replaced'],
    'Shows the logs before or after an automatic repair, or with "compared", without any repair. With up to 3 lost logs, "compared" and "replaced" show only the newest logs. The default is "diverged".',
  ),
};
export const REPLAY_LAG_SETTINGS = {
  deletion: choiceSetting(
    ['shown', 'hidden'],
    'With "hidden", the figure omits the mailbox deletion, and shows only the queue and the activation time. The default is "shown".',
  ),
};
export type SweepSettings = SettingValues<
  typeof SWEEP_SETTINGS & typeof DIVERGENCE_SETTINGS & typeof REPLAY_LAG_SETTINGS
>;
