import type { ColumnType, TextRecord, Vocabulary } from '#text-tables';
import { matchCauses } from '../stated-causes/match-causes.ts';
import { isStateWord } from './states.ts';

/** The columns whose values decide a verdict, with the type of their values. */
const ROLE_TYPES = {
  state: 'state',
  copyQueue: 'count',
  replayQueue: 'count',
  index: 'optional-state',
  synchronization: 'optional-state',
  connection: 'optional-state',
  replicaHealth: 'optional-state',
  mounted: 'text',
  failedResources: 'collection',
  failedHostNames: 'collection',
} as const satisfies Record<string, ColumnType>;
type Role = keyof typeof ROLE_TYPES;

/** One row of a table, or one object in the output of Format-List. */
export interface OutputRecord {
  /** The headings or field names, as `keyOf` returns them. */
  readonly keys: readonly string[];
  /** A cell is missing if the output has no such column, and empty if its value was not found. */
  readonly cells: Partial<Record<Role, string>>;
  /** The values that say what the record is about. */
  readonly name: string;
  /** The headings of the values that no verdict takes into account. */
  readonly otherColumns: readonly string[];
  /** The text to quote. */
  readonly text: string;
}

const ROLE_BY_KEY = new Map<string, Role>([
  ['state', 'state'],
  ['status', 'state'],
  ['result', 'state'],
  ['copystatus', 'state'],
  ['summarycopystatus', 'state'],
  ['copyqueuelength', 'copyQueue'],
  ['realcopyqueue', 'copyQueue'],
  ['replayqueuelength', 'replayQueue'],
  ['contentindexstate', 'index'],
  ['cistate', 'index'],
  ['synchronizationstatedesc', 'synchronization'],
  ['connectedstatedesc', 'connection'],
  ['synchronizationhealthdesc', 'replicaHealth'],
  ['mounted', 'mounted'],
  ['failedresources', 'failedResources'],
  ['failedreplicationhostnames', 'failedHostNames'],
]);
/** The columns that say what a row is about. */
const NAME_KEYS = new Set([
  'name',
  'identity',
  'databasename',
  'servicename',
  'replicaservername',
  'server',
  'check',
  'node',
  'group',
  'resource',
  'network',
  'operationalmachines',
]);
/** Matches the other columns that only describe an object, and so cannot report a fault. */
const DESCRIPTION_KEY =
  /^(?:|(?:node)?id|owner(?:node|group)|(?:resource)?type|role|cluster|\w+(?:name|description))$/;
const TIME_KEY = /time$|^lastinsp|^latest\w*backup/;
export const MESSAGE_KEY = /^error|message$/;
/** Matches an exit code or a progress counter of sc.exe that reports nothing. */
const ZERO_CODE = /^(?:0 +\(0x0\)|0x0)$/;
const MAX_COLUMNS = 200;
/** Matches the first line of the long headings, which Format-Table can wrap anywhere. */
const WRAPPED_HEADING = /^(?:summaryc|copyq|realcopyq|replayq|contenti)/;

/** Returns a heading in lower case, without spaces, and completed if it was wrapped. */
function keyOf(heading: string): string {
  const key = heading.toLowerCase().replaceAll(/[^a-z]/g, '');
  if (!WRAPPED_HEADING.test(key)) return key;
  return [...ROLE_BY_KEY.keys()].find((whole) => whole.startsWith(key)) ?? key;
}

/** Returns the role of each column. If several could have a role, the most specific heading gets it. */
function rolesOf(keys: readonly string[]): (Role | undefined)[] {
  const columns = new Map<Role, number>();
  for (const [key, role] of ROLE_BY_KEY)
    if (keys.includes(key)) columns.set(role, keys.indexOf(key));
  const roles = new Map([...columns].map(([role, column]) => [column, role]));
  return keys.map((_, column) => roles.get(column));
}

const isKnownKey = (key: string): boolean => ROLE_BY_KEY.has(key) || NAME_KEYS.has(key);

export const isInterpreted = (key: string): boolean => isKnownKey(key) || DESCRIPTION_KEY.test(key);

export const STATUS_VOCABULARY: Vocabulary = {
  keyOf,
  isKnownKey,
  isState: isStateWord,
  typesOf: (keys) =>
    rolesOf(keys).map((role, column) =>
      role ? ROLE_TYPES[role] : TIME_KEY.test(keys[column] ?? '') ? 'time' : 'text',
    ),
  isTable(names, form) {
    const known = names.map(keyOf).filter(isKnownKey);
    if (names.length > MAX_COLUMNS || !known.some((key) => ROLE_BY_KEY.has(key))) return false;
    const plainWords = names.filter((word) => /^[a-z]+\W?$/.test(word) && !isKnownKey(word));
    const isSentence = form === 'plain' && plainWords.length * 2 > known.length;
    // A SQL query can give its other columns any name.
    const isSqlResult =
      known.some((key) => key.endsWith('desc')) && names.every((name) => /^\w+$/.test(name));
    return (
      isSqlResult ||
      (!isSentence && (known.length > 1 || (form === 'underlined' && names.length === 1)))
    );
  },
};

/** Returns undefined if no field holds a state or a queue length. */
export function outputRecordOf({ fields, text }: TextRecord): OutputRecord | undefined {
  const keys = fields.map(({ key }) => key);
  if (!keys.some((key) => ROLE_BY_KEY.has(key))) return undefined;
  const roles = rolesOf(keys);
  const others = fields.filter(({ value }, column) => !roles[column] && value !== '');
  return {
    keys,
    cells: Object.fromEntries(
      roles.flatMap((role, at) => (role ? [[role, fields[at]?.value]] : [])),
    ),
    name: others.flatMap(({ key, value }) => (NAME_KEYS.has(key) ? value : [])).join(' '),
    otherColumns: others
      .filter(({ key }) => !NAME_KEYS.has(key) && !DESCRIPTION_KEY.test(key) && !TIME_KEY.test(key))
      .filter(({ key, value }) => !MESSAGE_KEY.test(key) || matchCauses(value, []).length === 0)
      .filter(({ value }) => !ZERO_CODE.test(value))
      .map(({ name }) => name),
    text,
  };
}
