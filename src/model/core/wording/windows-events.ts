/*
 * Windows system log event IDs, by version. `DOCUMENTED_EVENT_IDS` lists the sources. All other IDs
 * come from the event provider of a later Windows version, whose IDs Windows Server 2008 shares.
 */

/** Returns the Windows event IDs that are logged for a simulation event. */
type WindowsEventIds = (event: unknown, is2008OrLater: boolean) => readonly number[];

/** The event IDs that Microsoft documents, each with its source. */
export const DOCUMENTED_EVENT_IDS: Readonly<Record<number, string>> = {
  1009: 'KB 886717',
  1034: 'KB Q243195',
  1069: 'all versions',
  1070: 'KB 886717',
  1073: 'KB Q272771',
  1122: 'KB 892422',
  1123: 'KB 892422',
  1135: 'KB 892422',
  1177: 'KB article on cluster network thresholds',
  1207: 'KB 950805',
  1561: 'TechNet dd337821',
  7041: 'KB 871236',
};

/**
 * The event IDs that are documented only for Windows Server 2003. For 2008, the source is the event
 * provider of a later Windows version.
 */
export const DOCUMENTED_EVENT_IDS_2003: Readonly<Record<number, string>> = {
  1118: 'Microsoft Italy, Il Poison Packet',
  1125: 'KB 892422',
  1126: 'KB 892422',
  1127: 'KB 892422',
  1209: 'KB 892422, KB 886717',
};

export const eventIdsForAllVersions =
  (...eventIds: readonly number[]): WindowsEventIds =>
  () =>
    eventIds;

export const eventIdsForWindows2003 =
  (...eventIds: readonly number[]): WindowsEventIds =>
  (_, is2008OrLater) =>
    is2008OrLater ? [] : eventIds;

export const eventIdsForWindows2008OrLater =
  (...eventIds: readonly number[]): WindowsEventIds =>
  (_, is2008OrLater) =>
    is2008OrLater ? eventIds : [];
