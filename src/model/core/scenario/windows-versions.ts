/** The Windows Server version whose documented behaviour applies. */
export type Profile =
  | 'windows-server-2003'
  | 'windows-server-2008'
  | 'windows-server-2016'
  | 'windows-server-2019';

/** The display name of each Windows Server version (profile), oldest first. */
export const WINDOWS_VERSION_NAMES: Readonly<Record<Profile, string>> = {
  'windows-server-2003': 'Windows Server 2003',
  'windows-server-2008': 'Windows Server 2008',
  'windows-server-2016': 'Windows Server 2016',
  'windows-server-2019': 'Windows Server 2019 and later',
};

/** True if the Windows Server version `profile` is older than the version `other`. */
export function isOlderWindowsVersion(profile: Profile, other: Profile): boolean {
  const order = Object.keys(WINDOWS_VERSION_NAMES);
  return order.indexOf(profile) < order.indexOf(other);
}

/** True for Windows Server 2008 and later, which use the redesigned failover clustering. */
export function isWindows2008OrLater(profile: Profile): boolean {
  return profile !== 'windows-server-2003';
}

/** True for Windows Server 2016 and later (dynamic quorum and higher heartbeat thresholds). */
export function isWindows2016OrLater(profile: Profile): boolean {
  return profile === 'windows-server-2016' || profile === 'windows-server-2019';
}
