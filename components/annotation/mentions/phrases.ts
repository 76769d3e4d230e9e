// Finds the names of diagram parts in an article's text.
import { asPattern } from '#helpers';
import { partsNamed, type Frame, type PartName } from '#presentation';

/** The phrases that mean each name, as patterns. A plural `s` is also accepted. */
const PHRASES: Readonly<Record<PartName, string>> = {
  users: 'user|client|Outlook',
  server: '(?<=\\bthe (?:same |whole )?)server',
  'active node': 'active node',
  'passive node': 'passive node',
  'mailbox server': '(?:clustered )?mailbox server',
  'network name': 'network name|IP address',
  'information store': 'Information Store|Exchange services',
  database: 'database(?: disk| file)?',
  logs: 'log disk|transaction log|(?<=\\b(?:the|its|and|recent|old|remaining) )logs',
  disks: 'disks',
  'quorum disk': 'quorum disk|(?:SCSI )?reservation',
  'disk lock': 'disk lock',
  array: '(?:shared )?(?:disk |storage )?array|shared storage',
  'storage path': 'storage (?:path|cable)',
  switch: '(?<=\\b(?:a|the|other|two|multiple|network) )switch(?:es)?',
  'power feed': 'power feed',
  'public network': 'public network',
  'private network': 'private network',
  heartbeat: 'heartbeat',
  witness: '(?:file share )?witness',
  vote: 'vote',
  backup: 'backup',
  'hub transport': 'Hub Transport(?: server)?',
  'transport dumpster': '(?:transport )?dumpster',
  'active copy': 'active copy',
  'passive copy': 'passive copy(?: of the database)?|second set of disks',
  'lagged copy': 'lagged copy',
  'both copies': 'both copies|both sets of disks',
  'log shipping': 'log shipping',
  'replication service': 'Replication service',
  'current log': 'current log|partly filled log',
  'closed log': '(?:closed|copied) log',
  replay: 'replay',
  'lost log': '(?:lost|missing) log',
  'data at risk': 'data at risk',
  'copy queue': 'copy queue(?: length)?',
  'replay queue': 'replay queue(?: length)?',
  'copy status': 'copy status',
  duplicate: 'logs from before the deletion',
  'duplicate database': 'duplicate database',
  mailboxes: '(?<=\\bdeletes? (?:a|the) )mailbox',
  'primary replica': 'primary replica',
  members: '(?:cluster )?membership',
  permission: 'permission',
  'commit path': 'commit path',
  updates: '(?:old|new) version',
  'error log': 'error log',
  lease: 'lease(?: timeout)?',
  'session timeout': 'session timeout',
  'health check timeout': 'health check timeout',
};

export interface Mention {
  readonly name: string;
  /** The position and length of the phrase in the text. */
  readonly index: number;
  readonly length: number;
}

export interface MentionFinder {
  /** Finds the mentions in a text, in order. Where two overlap, the earlier or longer one wins. */
  readonly find: (text: string) => readonly Mention[];
  /** Counts names. Those with the same meaning, such as "NODE1" and "active node", count once. */
  readonly count: (names: readonly string[]) => number;
}

const wholeWords = (pattern: string, flags: string): RegExp =>
  new RegExp(`(?<![\\w-])(?:${pattern})(?![\\w-])`, flags);

/** Returns a finder for the phrases, IDs and server names whose parts a cluster has. */
export function mentionFinderFor(
  frame: Frame,
  servers: readonly { id: string; name: string }[],
): MentionFinder {
  const { nodes, clusteredServer, databases, heartbeats } = frame;
  const ids = [...nodes, ...(databases?.rows ?? [])].map(({ id }) => id);
  // A name such as "A" or "core" is also an ordinary word.
  const equipment = [
    ...frame.feeds,
    ...frame.publicNetwork.switches,
    ...frame.privateSwitches,
  ].filter(({ name }) => !/^\p{L}+$/u.test(name));
  const patterns = [
    ...Object.entries(PHRASES)
      .filter(([name]) => partsNamed(frame, name).length > 0)
      .map(([name, pattern]) => [name, wholeWords(`(?:${pattern})s?`, 'gi')] as const),
    ...[...ids, ...(heartbeats.length > 0 ? [clusteredServer.group] : [])].map(
      (id) => [id, wholeWords(asPattern(id), 'g')] as const,
    ),
    ...equipment.map(({ id, name }) => [id, wholeWords(asPattern(name), 'gi')] as const),
    ...servers.map(({ id, name }) => [id, wholeWords(asPattern(name), 'g')] as const),
  ];
  const find = (text: string): readonly Mention[] => {
    // A line of Markdown can break inside a phrase.
    const spaced = text.replaceAll('\n', ' ');
    const all = patterns.flatMap(([name, pattern]) =>
      [...spaced.matchAll(pattern)].map(({ index, 0: { length } }) => ({ name, index, length })),
    );
    const mentions: Mention[] = [];
    for (const mention of all.toSorted((a, b) => a.index - b.index || b.length - a.length)) {
      const previous = mentions.at(-1);
      if (!previous || previous.index + previous.length <= mention.index) mentions.push(mention);
    }
    return mentions;
  };
  return {
    find,
    count: (names) => new Set(names.map((name) => partsNamed(frame, name).join())).size,
  };
}
