// Every action verb and its traits. A subsystem can define only the verbs in this table.
import { ActionError } from './error.ts';
import type { Clause, DeclaredTraits, VerbTraits } from './verb-traits.ts';

const part =
  (predicate: string): Clause =>
  (names) =>
    `${names} ${predicate}`;

/** Makes the compiler check each verb's traits, including its references to other verbs. */
const defineVerbs = <Name extends string>(
  table: Record<Name, DeclaredTraits<NoInfer<Name>>>,
): Readonly<Record<Name, VerbTraits<Name>>> => table;

const VERB_TRAITS = defineVerbs({
  'power-off': { role: 'fault', cause: part('lost power'), repairedBy: 'power-on', family: 'stop' },
  'shut-down': { role: 'fault', cause: part('shut down'), repairedBy: 'power-on', family: 'stop' },
  restart: {
    role: 'operation',
    cause: part('restarted'),
    family: 'stop',
    isPlannedOrResponse: true,
  },
  cut: { role: 'fault', cause: part('failed'), repairedBy: 'mend', family: 'stop' },
  fail: { role: 'fault', cause: part('failed'), repairedBy: 'repair', family: 'stop' },
  hang: { role: 'fault', cause: part('froze'), repairedBy: 'wake', family: 'stop' },
  crash: { role: 'fault', cause: part('crashed'), repairedBy: 'start-service', family: 'stop' },
  'hang-service': { role: 'fault', cause: part('froze'), repairedBy: 'restart', family: 'stop' },
  'stop-service': {
    role: 'fault',
    cause: part('stopped'),
    repairedBy: 'start-service',
    family: 'stop',
  },
  'stop-cluster-service': {
    role: 'fault',
    cause: part('left the cluster'),
    repairedBy: 'start-cluster-service',
    family: 'stop',
  },
  'take-offline': {
    role: 'fault',
    cause: (names) => `an administrator took ${names} offline`,
    repairedBy: 'bring-online',
    family: 'stop',
  },
  'pause-node': { role: 'fault', cause: null, repairedBy: 'resume-node', family: 'stop' },
  firewall: { role: 'fault', cause: part('blocked heartbeats'), repairedBy: 'mend' },
  isolate: { role: 'fault', cause: part('blocked all traffic'), repairedBy: 'mend' },
  lose: { role: 'fault', cause: part('lost packets'), repairedBy: 'mend' },
  delay: { role: 'fault', cause: part('delayed packets'), repairedBy: 'mend' },
  refuse: { role: 'fault', cause: part('developed a start-up fault'), repairedBy: 'repair' },
  dirty: { role: 'fault', cause: null, repairedBy: 'move' },
  'hang-check': {
    role: 'fault',
    cause: part('stopped answering health checks'),
    repairedBy: 'restart',
  },
  fill: { role: 'fault', cause: part('filled up'), repairedBy: 'free' },
  'damage-page': {
    role: 'fault',
    cause: () => 'a database page was corrupted',
    repairedBy: 'restore-backup',
  },
  'damage-log': { role: 'fault', cause: null, repairedBy: 'seed-copy' },
  'remove-log': { role: 'fault', cause: () => 'a log went missing', repairedBy: 'return-log' },
  'purge-mailbox': { role: 'fault', cause: null, repairedBy: 'recover-mailbox' },
  'suspend-copy': { role: 'fault', cause: null, repairedBy: 'resume-copy', isRoutine: true },
  'block-copy': { role: 'fault', cause: null, repairedBy: 'resume-copy' },

  'power-on': {
    role: 'repair',
    diagnosis: { kind: 'server', clause: part('is powered off') },
    family: 'start',
  },
  wake: {
    role: 'repair',
    diagnosis: { kind: 'server', clause: part('is frozen') },
    family: 'start',
  },
  mend: {
    role: 'repair',
    diagnosis: { kind: 'connection', clause: part('is disconnected') },
    family: 'start',
    repairsHardware: true,
  },
  repair: {
    role: 'repair',
    diagnosis: { kind: 'device', clause: part('has failed') },
    family: 'start',
    isLeftToReader: true,
    repairsHardware: true,
  },
  'start-service': {
    role: 'repair',
    diagnosis: { kind: 'process', clause: part('is stopped') },
    family: 'start',
  },
  'start-cluster-service': {
    role: 'repair',
    diagnosis: { kind: 'membership', clause: part('is not running the cluster service') },
    family: 'start',
  },
  'bring-online': {
    role: 'repair',
    diagnosis: { kind: 'offline', clause: part('is offline') },
    family: 'start',
  },
  'resume-node': {
    role: 'repair',
    diagnosis: { kind: 'membership', clause: part('is paused') },
    family: 'start',
  },
  'restore-backup': { role: 'repair', diagnosis: null, family: 'start', isLeftToReader: true },
  'clear-quarantine': {
    role: 'repair',
    diagnosis: { kind: 'membership', clause: part('is quarantined') },
  },
  'take-back': {
    role: 'repair',
    diagnosis: { kind: 'membership', clause: part('is excluded from the DAG') },
  },
  free: {
    role: 'repair',
    diagnosis: { kind: 'disk-full', clause: part('has too little free space') },
  },
  'schedule-backups': {
    role: 'repair',
    diagnosis: { kind: 'disk-filling', clause: part('is filling up with logs') },
  },
  'return-log': {
    role: 'repair',
    diagnosis: { kind: 'missing-log', clause: () => 'a transaction log is missing' },
  },
  'resume-copy': {
    role: 'repair',
    diagnosis: { kind: 'replication', clause: part('is suspended') },
  },
  'seed-copy': { role: 'repair', diagnosis: { kind: 'reseed', clause: part('must be reseeded') } },
  'recover-mailbox': {
    role: 'repair',
    diagnosis: { kind: 'deletion', clause: () => 'a mailbox has been deleted' },
  },

  move: {
    role: 'workaround',
    switchesOver: true,
    givesUpRedundancy: false,
    isPlannedOrResponse: true,
    isRoutine: true,
  },
  'fail-over': {
    role: 'workaround',
    switchesOver: true,
    givesUpRedundancy: false,
    isPlannedOrResponse: true,
  },
  'activate-copy': {
    role: 'workaround',
    switchesOver: true,
    givesUpRedundancy: true,
    isPlannedOrResponse: true,
    isLeftToReader: true,
  },
  'accept-loss': { role: 'workaround', switchesOver: true, givesUpRedundancy: true },
  'force-failover': { role: 'workaround', switchesOver: true, givesUpRedundancy: true },
  'leave-out': { role: 'workaround', switchesOver: true, givesUpRedundancy: true },
  'force-quorum': { role: 'workaround', switchesOver: false, givesUpRedundancy: true },
  'remove-copy': {
    role: 'workaround',
    switchesOver: false,
    givesUpRedundancy: true,
    isPlannedOrResponse: true,
  },

  set: { role: 'operation', isRoutine: true },
  'back-up': { role: 'operation', isPlannedOrResponse: true, isRoutine: true },
  write: { role: 'operation', isRoutine: true },
  'stop-writing': { role: 'operation', isRoutine: true },
  'start-writing': { role: 'operation' },
});

export type Verb = keyof typeof VERB_TRAITS;

export const VERBS = Object.keys(VERB_TRAITS) as readonly Verb[];

export const isVerb = (word: string): word is Verb => Object.hasOwn(VERB_TRAITS, word);

/** A parsed action, or a button with action text. */
type HasVerb = { readonly verb: string } | { readonly action: string };

/** Returns the verb of an action or button. Throws `ActionError` if the verb is unknown. */
export function verbOf(source: HasVerb): Verb {
  const [word = ''] = 'verb' in source ? [source.verb] : source.action.split(' ', 1);
  if (isVerb(word)) return word;
  throw new ActionError(`unknown action "${word}"; use one of: ${VERBS.join(', ')}`);
}

/** Returns the traits of the verb of an action or button. */
export const traitsOf = (source: HasVerb): VerbTraits<Verb> => VERB_TRAITS[verbOf(source)];
