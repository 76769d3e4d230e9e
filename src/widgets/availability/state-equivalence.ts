import type { IncrementalRun } from '#model';

/**
 * Keys that hold history or unfinished work. Their values are not compared, except that both or
 * neither must be a number or null.
 */
const TRANSIENT_KEYS: ReadonlySet<string> = new Set([
  'brokenBy',
  'copying',
  'countedFrom',
  'departures',
  'failovers',
  'failures',
  // Previous owners affect which node a group moves to next, but not the resulting downtime.
  'formerOwners',
  'jobNode',
  'known',
  'leader',
  'mail',
  'replaying',
  'step',
  'storageGroups',
]);

type Fields = Readonly<Record<string, unknown>>;

/**
 * True if two simulations that have settled would respond identically to every action.
 *
 * Numeric fields are ignored because they hold times and event IDs, which no longer matter. Tests
 * compare cached results with full simulations to detect any wrongly ignored field.
 */
export function isSameState(one: IncrementalRun, other: IncrementalRun): boolean {
  return isSameValue(one.world, other.world);
}

/** Like `isSameState`, but ignores whether a past recovery in `other` lacked the newest logs. */
export function isSameStateExceptLostLogs(one: IncrementalRun, other: IncrementalRun): boolean {
  const databases = other.world.databases.map((files) => ({ ...files, hasNewestLogs: true }));
  return isSameValue(one.world, { ...other.world, databases });
}

const isNumberOrNull = (value: unknown): boolean => typeof value === 'number' || value === null;

function isSameValue(one: unknown, other: unknown): boolean {
  // Copies of the simulation state share unchanged objects, so most comparisons end here.
  if (one === other) return true;
  if (isNumberOrNull(one) || isNumberOrNull(other))
    return isNumberOrNull(one) && isNumberOrNull(other);
  if (Array.isArray(one) && Array.isArray(other))
    return one.length === other.length && one.every((item, at) => isSameValue(item, other[at]));
  if (typeof one !== 'object' || typeof other !== 'object') return false;
  return hasSameFields(one as Fields, other as Fields);
}

function hasSameFields(one: Fields, other: Fields): boolean {
  for (const key in one) {
    const value = one[key];
    const otherValue = other[key];
    if (value === otherValue) continue;
    const isSame = TRANSIENT_KEYS.has(key)
      ? isNumberOrNull(value) === isNumberOrNull(otherValue)
      : isSameValue(value, otherValue);
    if (!isSame) return false;
  }
  return Object.keys(one).length === Object.keys(other).length;
}
