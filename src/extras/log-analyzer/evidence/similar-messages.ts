import type { RawEntry } from '../reading/entry-splitter.ts';
import { DAMAGE_CAUSES } from '../stated-causes/exchange.ts';

/** A component whose messages have the same wording as those of a clustered service. */
interface OtherComponent {
  /** Matches the source or text of the component's entries. */
  readonly entry: RegExp;
  /** Matches an entry that is also about the clustered service. */
  readonly unless: RegExp;
  /** The evidence keys and stated causes that apply only to the clustered service. */
  readonly excludes: readonly string[];
}

const OTHER_COMPONENTS: readonly OtherComponent[] = [
  {
    // Windows and Active Directory use the same database engine (ESE) as Exchange. Each message
    // starts with the name and ID of the process. A full or slow disk still counts as a host fault.
    entry:
      /(?<![\w.])(?:esent|isam)(?!\.?\w)|\b(?:svchost|sqlservr|lsass|ntds|ntfrs|dfsrs?|certsrv|dllhost|taskhost\w*|searchindexer|catalog database|wuaueng\.dll)(?:\.exe)? \(\d+[,)]/i,
    unless: /information store|mapiexception|msexchange|microsoft\.exchange|edgetransport|eseutil/i,
    excludes: [
      'bad-checksum',
      'log-disk-full',
      'missing-log',
      'exchange-corrupt',
      'exchange-io',
      'exchange-memory',
      'log-corrupt',
      'log-missing',
      'log-mismatch',
      'file-locked',
      'dirty-shutdown',
      'exchange-disk-full',
      'clean-shutdown',
      'logs-intact',
      'checkpoint-listing',
      'checksums-listing',
    ],
  },
  {
    // Service Broker endpoints use the same handshake as the endpoints of replicas.
    entry: /service\s+broker\s+login\s+attempt/i,
    unless: /mirroring\s+login\s+attempt/i,
    excludes: [
      '28034',
      '28035',
      '28036',
      'endpoint-anonymous',
      'endpoint-settings',
      'endpoint-handshake',
    ],
  },
];

/** True if an entry's wording suggests an evidence key or cause, but another component logged it. */
export const isFromOtherComponent = ({ source = '', text }: RawEntry, key: string): boolean =>
  OTHER_COMPONENTS.some(
    ({ entry, unless, excludes }) =>
      excludes.includes(key) && entry.test(`${source} ${text}`) && !unless.test(text),
  );

/** An ESE message starts with the process that has the file open, which shows what the file is. */
const FILE_OWNERS = [
  {
    slug: 'transport-database',
    entry: /edgetransport(?:\.exe)? \(\d|msexchangetransport|\bmail\.que\b|\\transportroles\\/i,
    replaces: [...DAMAGE_CAUSES, 'dirty-shutdown'],
  },
  {
    slug: 'passive-copy-damaged',
    entry: /cluster\.replayservice(?:\.exe)? \(\d/i,
    replaces: DAMAGE_CAUSES,
  },
];

/** Returns the cause whose advice suits the damaged file, if the entry shows which file that is. */
export const causeForFile = ({ source = '', text }: RawEntry, slug: string): string =>
  FILE_OWNERS.find(
    ({ entry, replaces }) => replaces.includes(slug) && entry.test(`${source} ${text}`),
  )?.slug ?? slug;
