// Event sources reuse the same IDs: 1069 is also a DHCP event, and 1205 is a SQL Server deadlock.

interface EventFamily {
  readonly has: (id: number) => boolean;
  /** Matches the sources that log these IDs with the meaning that this site documents. */
  readonly source: RegExp;
  /** Matches their messages in any language, for an entry that does not name its source. */
  readonly message: RegExp;
}

const oneOf =
  (...ids: readonly number[]) =>
  (id: number): boolean =>
    ids.includes(id);

/** The ranges of SQL Server error numbers that concern availability, endpoints and stalls. */
const SQL_SERVER_RANGES = [
  [17_147, 17_148],
  [17_883, 17_884],
  [19_400, 19_599],
  [28_000, 28_099],
  [35_200, 35_399],
  [41_000, 41_299],
] as const;

export const isSqlServerError = (id: number): boolean =>
  [833, 976, 983, 1480, 9002].includes(id) ||
  SQL_SERVER_RANGES.some(([from, to]) => id >= from && id <= to);

const CLUSTER: EventFamily = {
  has: () => true,
  source: /clus|high-?availab/i,
  message:
    /cl[uú]ster|クラスタ|群集|클러스터|кластер|witness|quorum|\bnode\b|network name|virtual machine/i,
};

const isServiceFailure = oneOf(7024, 7031, 7034);

const FAMILIES: readonly EventFamily[] = [
  {
    has: oneOf(41),
    source: /kernel-power/i,
    message: /reboot|neu gestartet|redémarr|reinici|再起動/i,
  },
  {
    has: oneOf(129, 153),
    source: /disk|stor|scsi|sas|raid|mpio|nvme|ql2|elx/i,
    message: /\\device\\|disk/i,
  },
  { has: oneOf(140), source: /ntfs/i, message: /ntfs|\\device\\harddiskvolume/i },
  { has: oneOf(1001), source: /bugcheck|systemerror|save dump/i, message: /0x0000|bugcheck/i },
  { has: oneOf(1074), source: /user32/i, message: /\.exe/i },
  { has: oneOf(6006, 6008), source: /eventlog/i, message: /./ },
  { has: isServiceFailure, source: /service control/i, message: /./ },
  {
    has: isSqlServerError,
    source: /sql|^(?:spid|server|logon)/i,
    message: /sql|availab|verfügbar|disponib|可用性|replica|database|endpoint/i,
  },
  {
    has: oneOf(2058, 2059, 2095, 2099, 2104, 2127, 2147, 4113, 4114, 9796),
    source: /exchange/i,
    message: /exchange|database|storage group|log|copy/i,
  },
];
/** A shorter text is a task category or a remark, which says nothing about the source. */
const MIN_MESSAGE_LENGTH = 40;
const CLUSTERED_SERVICE = /sql ?server|mssql|exchange|cl[uú]ster|クラスタ/i;

/** Decides whether an event ID has the meaning that this site documents. */
export function checkEventIdMatchesSource(
  id: number,
  source: string | undefined,
  message: string,
): 'relevant' | 'doubtful' | 'unrelated' {
  const family = FAMILIES.find(({ has }) => has(id)) ?? CLUSTER;
  const hasMessage = message.trim().length >= MIN_MESSAGE_LENGTH;
  // Any service can crash, and most have nothing to do with the cluster.
  if (isServiceFailure(id) && hasMessage && !CLUSTERED_SERVICE.test(message)) {
    return 'unrelated';
  }
  if (source !== undefined && family.source.test(source)) return 'relevant';
  // Without a source, such a small number is more likely the ID of a node or a row.
  if (id < 41) return 'unrelated';
  // Monitoring systems give the name of the server as the source.
  const mayBeServer = source === undefined || /^[a-z-]+\d+[a-z]?(?:\.|$)/i.test(source);
  if (!mayBeServer) return 'unrelated';
  if (hasMessage) return family.message.test(message) ? 'relevant' : 'doubtful';
  return source === undefined ? 'relevant' : 'doubtful';
}
