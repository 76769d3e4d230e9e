/**
 * A piece of evidence in a log: an event ID, the type of a failed resource, or a keyword for a
 * message that has no ID.
 */
export type LogEvidenceKey = string;

/** The resource type names that Windows logs. */
export const RESOURCE_TYPE_NAMES: Readonly<Record<LogEvidenceKey, string>> = {
  'network-name': 'Network Name',
  'ip-address': 'IP Address',
  'physical-disk': 'Physical Disk',
  'availability-group': 'SQL Server Availability Group',
  'file-share-witness': 'File Share Witness',
};

/** The evidence of a requested stop, restart or failover, and what was requested. */
export const PLANNED_ACTIONS_BY_EVIDENCE: Readonly<Record<LogEvidenceKey, string>> = {
  1074: 'A restart or shutdown of Windows was requested',
  17147: 'SQL Server stopped because Windows was shutting down',
  1063: 'The cluster service was stopped cleanly',
  6006: 'Windows shut down cleanly',
  17148: 'SQL Server was stopped deliberately',
  'sql-shutdown': 'SQL Server was shut down',
  'manual-move': 'A group move was requested',
  'node-drain': 'A node drain was requested',
  'manual-failover': 'A manual failover was requested',
};

/** These events occur in normal operation or after many different failures, so they indicate no cause. */
const NEUTRAL_EVIDENCE = new Set([
  ...[
    976, 983, 1061, 1062, 1122, 1125, 1153, 1200, 1201, 1203, 1204, 1209, 1480, 1641, 4114, 5925,
    7024, 19406, 35202, 35264, 35265, 35273, 41074, 41075, 41091, 41093,
  ].map(String),
  ...Object.keys(PLANNED_ACTIONS_BY_EVIDENCE),
  'missed-heartbeats',
  'mount-failed',
]);
/** The event ID for a resource group move. Users usually know of a move even without a log. */
export const GROUP_MOVED_EVENT_ID = '1153';
export const isDiagnosticEvidence = (evidenceKey: LogEvidenceKey): boolean =>
  !NEUTRAL_EVIDENCE.has(evidenceKey);

export const isEventId = (evidenceKey: LogEvidenceKey): boolean => /^\d+$/.test(evidenceKey);

/** True if a piece of log evidence says what failed, such as a cluster resource type. */
export const identifiesWhatFailed = (evidenceKey: LogEvidenceKey): boolean =>
  evidenceKey in RESOURCE_TYPE_NAMES ||
  ['health-silent', 'sql-server-missed'].includes(evidenceKey) ||
  evidenceKey.startsWith('type ');

const EVIDENCE_DESCRIPTIONS: Readonly<Record<LogEvidenceKey, string>> = {
  'mailbox-database': 'a failed database resource',
  'information-store': 'a failed Information Store resource',
  'system-attendant': 'a failed System Attendant resource',
  'health-silent': 'a SQL Server health check timeout',
  'sql-server-missed': 'a stopped SQL Server service',
  'type other': 'failures of the resource type that your log names',
  split: 'a failure in which two nodes remove each other from the cluster',
  dac: 'a mount failure caused by DAC mode',
  undo: 'a long database rollback after a failover',
  diverged: 'a diverged database copy',
  'account-not-replicated': 'a Setup failure caused by an Active Directory replication delay',
  'bad-checksum': 'a database checksum error',
  'dag-quorum': 'a DAG without quorum',
  'log-disk-full': 'a full disk',
  'missing-log': 'a missing transaction log',
  'mount-dial': 'a database activation failure caused by missing logs',
  'name-access-denied': 'an “Access is denied” error for a computer object',
  'name-not-online': 'a failure to bring a network name online',
  'stop-then-quorum-loss': 'quorum loss after a deliberate shutdown or failover',
  'witness-access': 'an inaccessible witness server',
  'witness-then-quorum-loss': 'quorum loss after an earlier witness failure',
};
export const listFormat = new Intl.ListFormat('en-GB');
const MAX_LISTED = 8;

function describeFailedResource(evidenceKey: LogEvidenceKey): string | undefined {
  const type = RESOURCE_TYPE_NAMES[evidenceKey] ?? /^type (.+)/.exec(evidenceKey)?.[1];
  return type === undefined ? undefined : `a failed ${type} resource`;
}

/**
 * Names pieces of evidence in a sentence, such as `events 1135 and 1177`.
 * @param inferred The event IDs that were recognised from a message and are not in the log.
 */
export function describeEvidenceList(
  evidence: readonly LogEvidenceKey[],
  inferred: readonly LogEvidenceKey[] = [],
): string {
  const isIdList = evidence.length > 1 && evidence.every(isEventId);
  const names = evidence.slice(0, MAX_LISTED).map((evidenceKey) => {
    if (!isEventId(evidenceKey))
      return (
        EVIDENCE_DESCRIPTIONS[evidenceKey] ?? describeFailedResource(evidenceKey) ?? evidenceKey
      );
    const note = inferred.includes(evidenceKey) ? ' (identified by its message text)' : '';
    return `${isIdList ? '' : 'event '}${evidenceKey}${note}`;
  });
  const omittedCount = evidence.length - names.length;
  const list = listFormat.format(omittedCount > 0 ? [...names, `${omittedCount} more`] : names);
  return isIdList ? `events ${list}` : list;
}
