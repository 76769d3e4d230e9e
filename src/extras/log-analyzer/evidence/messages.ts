import type { LogEvidenceKey } from '../evidence-keys.ts';

type MessagePatterns = readonly (readonly [RegExp, LogEvidenceKey])[];

/** Phrases that other products also log. They count only in an entry that is from Windows. */
const COMMON_PHRASES: MessagePatterns = [
  [/lost quorum \(|status = 5925|quorum was lost/, '1177'],
  [/has lost quorum/, '41092'],
  [/lost connection to node|node disconnected|removed from the active/, '1135'],
  [/missed 40% of the heart ?beats|two-fifth consecutive missed hbs/, 'missed-heartbeats'],
  [/duplicate ip address/, '1049'],
  [/^\W*reverting\W*$|(?:database|synchroni[sz]).{0,60}\breverting\b|reverting state/, 'undo'],
  [/lease is no longer valid|lease timeout detected/, '19407'],
  [/returned a process id 0|service is not alive/, 'sql-server-missed'],
  [/did not respond in a timely fashion/, '1230'],
  [/marking it as failed/, '1127'],
  [/failing resource|cluster resource .{1,200}? failed(?: ?\.|$| in)/, '1069'],
  [/node .{0,80}?has been quarantined/, '1672'],
  [/already joined to a cluster/, '5065'],
  [/initiating drainnode|movetype::drain/, 'node-drain'],
  [
    /(?:cop(?:y|ies)|database) .{0,80}?(?:has|have|is) diverged|divergence (?:was )?detected/,
    'diverged',
  ],
];

const CLUSTER_MESSAGES: MessagePatterns = [
  [/shutting down because quorum was lost/, '1177'],
  [/removed from the active (?:failover|server) cluster/, '1135'],
  [
    /\[nm\] communication was lost with interface|the node lost communication with cluster node|lost communication with cluster node \S+ on network/,
    '1123',
  ],
  [/cluster node \S+ lost communication with cluster node (?!\S+ on network)/, '1592'],
  [
    /\[nm\] communication was \(re\)established|\(re\)established communication with cluster node/,
    '1122',
  ],
  [/failed to arbitrate for the file share|witness tag .{1,20} is better/, '1564'],
  [/periodic health check on file share/, '1562'],
  [/completely online or offline/, '1205'],
  [/has exceeded its failover threshold/, '1254'],
  [/create its associated computer object/, '1194'],
  [/computer object associated with .{1,160}? could not be updated/, '1207'],
  [/failed to find the associated computer object/, '1684'],
  [/failed registration of one or more associated dns/, '1196'],
  [/deadlockmonitor: call \w+ timed out/, '1230'],
  [/has crashed or deadlocked|\(rhs\) process was terminated/, '1146'],
  [/isalive has indicated failure|rcmresource::handlefailure/, '1069'],
  [/has been unexpectedly lost by this node/, '1038'],
  [/has entered a paused state because of/, '5120'],
  [/halted due to incomplete connectivity/, '1006'],
  [/does not have the latest copy of cluster configuration/, '1561'],
  [/cluster service service terminated with (?:the following )?service-specific/, '7024'],
  [/because the witness was not accessible/, '1573'],
  [/health check for ip interface .{1,120}? failed/, '1077'],
  [/graceful shutdown reported by node(?!.{0,100}reason \S*(?:error|fatal|quorum))/, '1063'],
  [/has initiated the (?:restart|power off|shutdown) of computer/, '1074'],
  [/movetype::manual|rcmapi::movegroup/, 'manual-move'],
  [/previous system shutdown at .{1,60}? was unexpected/, '6008'],
  [/rebooted without cleanly shutting down/, '41'],
  [/computer has rebooted from a bugcheck/, '1001'],
];

const SQL_SERVER_MESSAGES: MessagePatterns = [
  [/\(wsfc\) node has lost quorum|… node has lost quorum/, '41092'],
  [/transition to the resolving role/, '41075'],
  [/replica role is resolving/, '983'],
  [/has changed from '?[a-z]+_(?:normal|pending)/, '19406'],
  [/because of a user initiated failover|resolving_pending_failover/, 'manual-failover'],
  [/handshake failed\. the certificate used by the peer/, '28035'],
  [/handshake failed\. the certificate used by this/, '28036'],
  [/connect permission on the endpoint/, '28034'],
  [/not enough available worker threads/, '35217'],
  [/not been picked up by a worker thread|deadlocked schedulers/, '17884'],
  [/appears to be non-yielding on/, '17883'],
  [/i\/o requests taking longer than \d+ seconds/, '833'],
  [/lease between .{0,160}? has expired|\[hadrag\] lease renewal failed/, '19407'],
  [/did not receive a process event signal from sql server/, '19419'],
  [/did not receive a process event signal from the windows/, '19421'],
  [/either the lease expired or lease renewal failed/, '41091'],
  [/diagnostics heartbeat is lost/, 'health-silent'],
  [/\[hadrag\] failed to connect to sql server/, '41131'],
  [/timeout has occurred on a previously established/, '35206'],
  [/timeout has occurred while attempting to establish a connection to availability/, '35201'],
  [/connection to the primary replica is not active/, '35250'],
  [/connection with \S+ database terminated/, '35267'],
  [/cannot become the primary replica\. one or more databases/, '41142'],
  [/is full due to .availability_replica/, '9002'],
  [/sql server is terminating in response to a .stop. request/, '17148'],
  [/going offline because (?:the local instance of )?sql server is shutting down/, 'sql-shutdown'],
  [/sql server is terminating because of a system shutdown/, '17147'],
  [/cluster could not bring the network name resource/, 'name-not-online'],
];

/** Errors that Exchange cmdlets and Exchange Setup print. */
const EXCHANGE_MESSAGES: MessagePatterns = [
  [/automount consensus|in the stopped or started servers list/, 'dac'],
  [
    /database availability group must have quorum(?!.{0,120}(?:automount|servers list))/,
    'dag-quorum',
  ],
  [
    /(?:exceed|greater than|more than|too many|\blost\b|\bloss\b).{0,200}?autodatabasemountdial|copy queue length of \d+ logs,? which is (?:higher|too high)/,
    'mount-dial',
  ],
  [
    /jet_errreadverifyfailure|jet_errdatabasecorrupted|(?:ec ?= ?|error:? )-1018\b|page checksum mismatch/,
    'bad-checksum',
  ],
  [
    /jet_err(?:log)?diskfull|ec ?= ?-(?:529|1808)\b|low free disk space.{0,80}?log/,
    'log-disk-full',
  ],
  [/jet_errmissinglogfile|jet_errdatabasedirtyshutdown|ec ?= ?-(?:528|550)\b/, 'missing-log'],
  [
    /unable to mount database\. ?\(hr|failed to mount database ['"‘].{0,200}?active manager/,
    'mount-failed',
  ],
  [/incremental reseed.{0,200}?(?:full reseed is required|must be reseeded)/, 'diverged'],
  [
    /to access file shares on witness server|trusted subsystem is not a member of the local/,
    'witness-access',
  ],
  [/failed to bring cluster resource network name/, 'name-not-online'],
  [/has not replicated to the desired domain controller/, 'account-not-replicated'],
];

const DISTINCTIVE_MESSAGES = [...CLUSTER_MESSAGES, ...SQL_SERVER_MESSAGES, ...EXCHANGE_MESSAGES];
const ALL_MESSAGES = [...COMMON_PHRASES, ...DISTINCTIVE_MESSAGES];
/** Most entries match no pattern, and one combined search shows that much faster. */
const ANY_MESSAGE = new RegExp(ALL_MESSAGES.map(([pattern]) => pattern.source).join('|'));

/** Returns the evidence that is recognised from the text of a message. */
export function extractEvidenceFromMessage(
  text: string,
  isFromWindows: () => boolean,
): LogEvidenceKey[] {
  // Mail clients wrap lines, and the patterns are in lower case.
  const flat = text.replaceAll(/\s{2,}|[\t\n]/g, ' ').toLowerCase();
  if (!ANY_MESSAGE.test(flat)) return [];
  const patterns = isFromWindows() ? ALL_MESSAGES : DISTINCTIVE_MESSAGES;
  return [
    ...new Set(
      patterns.filter(([pattern]) => pattern.test(flat)).map(([, evidenceKey]) => evidenceKey),
    ),
  ];
}
