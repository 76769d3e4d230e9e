/**
 * Returns `after` with every unchanged subtree replaced by the same object from `before`
 * (structural sharing). Frames are rebuilt 60 times a second, so this limits re-rendering to what
 * changed.
 */
export function reuseUnchanged<Value>(before: unknown, after: Value): Value {
  if (Object.is(before, after)) return after;
  if (typeof before !== 'object' || typeof after !== 'object') return after;
  if (before === null || after === null || Array.isArray(before) !== Array.isArray(after))
    return after;
  const old = before as Record<string, unknown>;
  const fresh = after as Record<string, unknown>;
  const keys = Object.keys(fresh);
  let same = keys.length === Object.keys(old).length;
  const result: Record<string, unknown> = {};
  for (const key of keys) {
    result[key] = reuseUnchanged(old[key], fresh[key]);
    if (!Object.is(result[key], old[key])) same = false;
  }
  if (same) return before as Value;
  return (Array.isArray(after) ? Object.values(result) : result) as Value;
}
