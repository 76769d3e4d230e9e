/**
 * The possible values of each installation setting. The first is the one that Microsoft documents.
 * The values appear in share links, so they must not be removed or renamed.
 */
export const INSTALL_SETTING_VALUES = {
  /** Two networks, a single network, or a second network that is disabled for cluster use. */
  networks: ['2', '1', 'unused'],
  /** The public network carries clients and heartbeats, or clients only. */
  public: ['mixed', 'client'],
  /** The quorum has a dedicated disk or shares the database disk. */
  quorum: ['own', 'shared'],
  /** Whether the password of the cluster service account expires. */
  password: ['lasting', 'expires'],
  /** The drive that holds the databases. */
  path: ['E', 'Q'],
  /** Whether Exchange's passive role is installed on the second node now or postponed. */
  second: ['yes', 'later'],
  /** The disk dependencies of the database: both of its disks, only E:, or none (`left`). */
  disks: ['both', 'E', 'left'],
} as const;

export type InstallSetting = keyof typeof INSTALL_SETTING_VALUES;

/** A value for every setting, plus the mailbox server's network name and IP address. */
export type InstallConfiguration = {
  readonly [Key in InstallSetting]: (typeof INSTALL_SETTING_VALUES)[Key][number];
} & {
  readonly name: string;
  readonly address: string;
};

export const INSTALL_SETTINGS = Object.keys(INSTALL_SETTING_VALUES) as readonly InstallSetting[];

/** The configuration that Microsoft documents. */
export const DOCUMENTED_CONFIGURATION: InstallConfiguration = {
  networks: '2',
  public: 'mixed',
  quorum: 'own',
  password: 'lasting',
  path: 'E',
  second: 'yes',
  disks: 'both',
  name: 'EXMBX',
  address: '10.0.0.50',
};

/** Returns the settings that differ from the documented configuration. */
export function findMisconfiguredSettings(
  answers: InstallConfiguration,
): readonly InstallSetting[] {
  return INSTALL_SETTINGS.filter(
    (setting) => answers[setting] !== DOCUMENTED_CONFIGURATION[setting],
  );
}

/** Returns the configuration with one setting reset to its documented value. */
export function withSettingFixed(
  answers: InstallConfiguration,
  setting: InstallSetting,
): InstallConfiguration {
  return { ...answers, [setting]: DOCUMENTED_CONFIGURATION[setting] };
}
