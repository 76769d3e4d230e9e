import { choiceSetting, type SettingValues } from '../figure-settings.ts';

export const HEARTBEATS_SETTINGS = {
  threshold: choiceSetting(
    ['2', '3', '4', '5', '6', '7', '8', '9', '10'],
    'The number of missed heartbeats after which a node is declared down. The default is "6".',
  ),
};
export type HeartbeatsSettings = SettingValues<typeof HEARTBEATS_SETTINGS>;
