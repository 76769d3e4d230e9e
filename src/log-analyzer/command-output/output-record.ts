/** The columns whose values decide a verdict. */
const ROLES = [
  'state',
  'copyQueue',
  'replayQueue',
  'index',
  'failedResources',
  'failedHostNames',
] as const;
export type Role = (typeof ROLES)[number];
export type Cells = Partial<Record<Role, string>>;

/** One row of a table, or one object in the output of Format-List. */
export interface OutputRecord {
  /** The headings or field names, as `keyOf` returns them. */
  readonly keys: readonly string[];
  /** A cell is missing if the output has no such column, and empty if its value was not found. */
  readonly cells: Cells;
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
  ['failedresources', 'failedResources'],
  ['failedreplicationhostnames', 'failedHostNames'],
]);
/** The columns that say what a row is about. */
const NAME_KEYS = new Set([
  'name',
  'identity',
  'databasename',
  'server',
  'check',
  'node',
  'group',
  'resource',
  'network',
  'operationalmachines',
]);
/** Matches the first line of the long headings, which Format-Table can wrap anywhere. */
const WRAPPED_HEADING = /^(?:summaryc|copyq|realcopyq|replayq|contenti)/;

/** Returns a heading in lower case, without spaces, and completed if it was wrapped. */
export function keyOf(heading: string): string {
  const key = heading.toLowerCase().replaceAll(/[^a-z]/g, '');
  if (!WRAPPED_HEADING.test(key)) return key;
  return [...ROLE_BY_KEY.keys()].find((whole) => whole.startsWith(key)) ?? key;
}

/** Returns the role of each column. If several could have a role, the most specific heading gets it. */
export function rolesOf(keys: readonly string[]): (Role | undefined)[] {
  const columns = new Map<Role, number>();
  for (const [key, role] of ROLE_BY_KEY)
    if (keys.includes(key)) columns.set(role, keys.indexOf(key));
  return keys.map((_, index) => ROLES.find((role) => columns.get(role) === index));
}

export const isKnownKey = (key: string): boolean => ROLE_BY_KEY.has(key) || NAME_KEYS.has(key);

/** Pairs values with the roles of their columns. */
export function cellsOf(roles: readonly (Role | undefined)[], values: readonly string[]): Cells {
  const cells: Cells = {};
  for (const [index, role] of roles.entries()) if (role) cells[role] = values[index] ?? '';
  return cells;
}

/** Reads a whole number, which a spreadsheet may have given thousands separators or zero decimals. */
export function parseCount(cell: string): number | undefined {
  const digits = /^(\d+|\d{1,3}(?:[,.' ]\d{3})+)(?:[.,]00?)?$/.exec(cell)?.[1];
  return digits === undefined ? undefined : Number(digits.replaceAll(/\D/g, ''));
}
