import { choiceSetting, type SettingValues } from '../figure-settings.ts';

export const TAKEOVER_SETTINGS = {
  rule: choiceSetting(
    ['wait', 'take-over', 'quorum-disk'],
    'The rule that the passive node follows when the heartbeats stop. The default is "wait".',
  ),
};
export type TakeoverSettings = SettingValues<typeof TAKEOVER_SETTINGS>;
