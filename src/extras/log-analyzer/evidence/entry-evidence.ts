import type { RawEntry } from '../reading/entry-splitter.ts';
import { isEventId, type LogEvidenceKey } from '../evidence-keys.ts';
import { matchCauses, type CauseMatch } from '../stated-causes/match-causes.ts';
import { isSqlServerError, checkEventIdMatchesSource } from './event-sources.ts';
import { extractEvidenceFromMessage } from './messages.ts';
import { isAboutClusters, mentionsWindowsProduct } from './free-text.ts';
import { extractResourceTypes } from './resource-types.ts';
import { causeForFile, isFromOtherComponent } from './similar-messages.ts';

export interface LogEntryEvidence {
  readonly evidence: readonly LogEvidenceKey[];
  /** The nodes, replicas, groups and resources that the entry names. */
  readonly names: readonly string[];
  /** The user and program that requested a restart or shutdown. */
  readonly requester?: string;
  /** The causes that the entry states. */
  readonly causes?: readonly CauseMatch[];
  /** The start of the message, for an entry that the analyser does not recognise. */
  readonly quote?: string;
}

interface TimedAndUntimedEvidence {
  /** The evidence that the entry's timestamp applies to. */
  readonly timed?: LogEntryEvidence | undefined;
  /** Other events that the entry only mentions. */
  readonly untimed?: LogEntryEvidence | undefined;
  readonly doubtful?: LogEvidenceKey | undefined;
}

/** Matches `Event ID: 1135` in several languages. */
const LABELLED_ID =
  /(?:\bevent[ _-]{0,3}(?:id|code)"?|ereignis-?id|gebeurtenis-?id|код события|\bid\b[^\n:\d]{0,12}(?:év|ev)[^\n:\d]{0,12}|(?:イベント|事件|이벤트) ?id)[ :=#]{0,4}(\d{2,5})\b|\bevent (\d{4,5})\b/gi;
/** Matches `Error: 19407, Severity: 16` in several languages, and `Msg 19407, Level 16`. */
const SQL_ERROR =
  /(?:error|fehler|erreur|errore?|erro|エラー|错误|ошибка|\bmsg) ?:? ?(\d{3,5})\b/gi;
const CLUSTER_OBJECT_NAME =
  /(?:\b(?:node|replica|group|role|resource|interface|nœud|nodo de clúster)|knoten|ノード)\s+['‘"«„] ?([^'’"»“\n]{1,63}?) ?['’"»“]|(?:connection to|reported by|heart beats with) node ([\w-]+)|cluster node ([\w-]+) was removed|\(node: ([\w-]+), network:/gi;
const MAX_NAMES = 4;
/** A shorter text is too short to show which program logged an event ID. */
const MIN_MESSAGE_LENGTH = 80;

/** Finds the account and program in event 1074 by their form, which is the same in any language. */
function findRequester(text: string): string | undefined {
  const program = /[\w.-]{1,60}\.exe\b/i.exec(text)?.[0];
  const accountPattern =
    /(?<![\w\\:.\uFFFD-])(?:NT[ -]AUT\p{L}+|AUTORITE NT|[\p{L}\d.-]{1,40})\\[\p{L}\d._$-]{0,40}[\p{L}\d$](?![\w\\\uFFFD]|\.exe)/iu;
  // An account name can contain spaces, so only the words after it show where it ends.
  const user =
    /of user (\S.{0,80}?) for the following/i.exec(text.replaceAll(/\s+/g, ' '))?.[1] ??
    accountPattern.exec(text.replaceAll(/[a-z]:\\[^\n]{0,200}?\.exe/gi, ' '))?.[0];
  return user !== undefined && program !== undefined
    ? `${program} on behalf of ${user}`
    : (user ?? program);
}

function toEvidence(
  evidence: readonly LogEvidenceKey[],
  text: string,
): LogEntryEvidence | undefined {
  if (evidence.length === 0) return undefined;
  const names = [...text.matchAll(CLUSTER_OBJECT_NAME)].map(
    ([, ...forms]) => forms.find(Boolean) ?? '',
  );
  const requester = evidence.includes('1074') ? findRequester(text) : undefined;
  const types = evidence.includes('1069') ? extractResourceTypes(text) : [];
  const isDenied = evidence.includes('1207') && /access is denied|zugriff verweigert/i.test(text);
  return {
    evidence: [...new Set([...evidence, ...types, ...(isDenied ? ['name-access-denied'] : [])])],
    names: [...new Set(names)].slice(0, MAX_NAMES),
    ...(requester !== undefined && { requester }),
  };
}

function findLabelledIds({ text, time }: RawEntry): LogEvidenceKey[] {
  // The numbers in cluster.log are Windows error codes and sequence numbers.
  if (time?.format === 'cluster-log') return [];
  const errors = [...text.matchAll(SQL_ERROR)].map(([, id = '']) => id);
  return [
    ...[...text.matchAll(LABELLED_ID)].map(([, id, bare = '']) => id ?? bare),
    ...errors.filter((id) => isSqlServerError(Number(id))),
  ];
}

/** True if an entry's format or wording shows that it is from Windows, SQL Server or Exchange. */
export const isWindowsEntry = ({ text, time, source = '' }: RawEntry): boolean =>
  (time !== undefined && time.format !== 'other') ||
  mentionsWindowsProduct(`${source} ${text}`) ||
  extractEvidenceFromMessage(text, () => false).length > 0;

/** Reads an entry's ID field. Get-EventLog's InstanceId has the event ID in its lower 16 bits. */
const eventIdOf = ({ id }: RawEntry): number | undefined =>
  id === undefined ? undefined : Number(id) % 65_536;

/** Returns the event IDs, known messages and resource types in an entry. */
function findEvidenceKeys(entry: RawEntry, isTyped: boolean): TimedAndUntimedEvidence {
  const { text, source, kind } = entry;
  const isFromWindows = (): boolean => isTyped || isWindowsEntry(entry);
  const messages = extractEvidenceFromMessage(text, isFromWindows).filter(
    (evidenceKey) => !isFromOtherComponent(entry, evidenceKey),
  );
  const labelled = findLabelledIds(entry);
  const idFromField = eventIdOf(entry)?.toString();
  const id = idFromField ?? (kind === 'prose' ? undefined : labelled[0]);
  if (id === undefined) {
    const ids = labelled.filter(
      (labelledId) => checkEventIdMatchesSource(Number(labelledId), source, '') === 'relevant',
    );
    return { timed: toEvidence([...ids, ...messages], text) };
  }
  const isConfirmed =
    messages.includes(id) || (idFromField === undefined && isSqlServerError(Number(id)));
  const verdict = isConfirmed ? 'relevant' : checkEventIdMatchesSource(Number(id), source, text);
  const belongsToEntry = (evidenceKey: LogEvidenceKey): boolean =>
    verdict !== 'relevant' || !isEventId(evidenceKey);
  // The description of a complete record can refer to an event that never occurred.
  const isCompleteRecord = idFromField !== undefined && source !== undefined;
  const references = isCompleteRecord
    ? labelled.filter((labelledId) => labelledId !== id && !isSqlServerError(Number(labelledId)))
    : [];
  const mentionedIds = [
    ...labelled.filter((labelledId) => !references.includes(labelledId)),
    ...messages,
  ].filter((evidenceKey) => evidenceKey !== id && !belongsToEntry(evidenceKey));
  return {
    timed: toEvidence(
      [...(verdict === 'relevant' ? [id] : []), ...messages.filter(belongsToEntry)],
      text,
    ),
    untimed: toEvidence(mentionedIds, ''),
    doubtful: verdict === 'doubtful' ? id : references[0],
  };
}

/** Returns the evidence and the stated causes in an entry. */
export function findEvidence(entry: RawEntry, isTyped: boolean): TimedAndUntimedEvidence {
  const found = findEvidenceKeys(entry, isTyped);
  const { text, source } = entry;
  const evidence = found.timed?.evidence ?? [];
  const isLikelyRelevant = (): boolean =>
    source !== undefined ||
    text.length < MIN_MESSAGE_LENGTH ||
    isAboutClusters(text) ||
    isWindowsEntry(entry);
  // A typed search for an ID is answered from the event ID table, so match only its wording here.
  const causes = matchCauses(
    text,
    evidence.length > 0 && !isTyped && isLikelyRelevant() ? evidence : [],
    // SQL Server uses its error numbers as event IDs.
    /^mssql/i.test(source ?? '') ? eventIdOf(entry) : undefined,
  )
    .filter(({ slug }) => !isFromOtherComponent(entry, slug))
    .map((match) => ({ ...match, slug: causeForFile(entry, match.slug) }));
  if (causes.length === 0) return found;
  return { ...found, timed: { evidence, names: [], ...found.timed, causes }, doubtful: undefined };
}
