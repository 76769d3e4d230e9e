import { choiceSetting, type SettingValues } from '../figure-settings.ts';

export const ONE_FAILURE_SETTINGS = {
  failure: choiceSetting(
    [
      'server-without-power',
      'database-disk',
      'both-disks',
      'server-hangs',
      'store-crashes',
      'network-cable',
      'storage-cable',
      'array-away',
      'damaged-page',
      'site-lost',
      'mailbox-purged',
    ],
    'The failure that is applied to every design. "site-lost" and "mailbox-purged" need a figure that includes SCR.',
  ),
};
export type OneFailureSettings = SettingValues<typeof ONE_FAILURE_SETTINGS>;

export const PROTECTION_SETTINGS = {
  spares: choiceSetting(
    ['none', 'server', 'copy', 'both'],
    'The spares that are switched on: a second server, a second copy, both or none (the default).',
  ),
};
export type ProtectionSettings = SettingValues<typeof PROTECTION_SETTINGS>;
