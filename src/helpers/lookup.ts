/** Returns the value for a key. A missing key is a programming error, so it throws. */
export function getOrThrow<Value>(map: Readonly<Record<string, Value>>, key: string): Value {
  const value = map[key];
  if (value === undefined) throw new Error(`unknown name "${key}"`);
  return value;
}

/** Finds an item by ID with a linear search. Throws if there is no such item. */
export function getById<Item extends { readonly id: string }>(
  items: readonly Item[],
  name: string,
): Item {
  const item = items.find(({ id }) => id === name);
  if (item === undefined) throw new Error(`unknown name "${name}"`);
  return item;
}

export function indexById<Item extends { readonly id: string }>(
  items: readonly Item[],
): Record<string, Item> {
  return Object.fromEntries(items.map((item) => [item.id, item]));
}

/** Builds a record by computing a value for each key, in order. */
export function recordFromKeys<Value>(
  keys: readonly string[],
  valueFor: (key: string) => Value,
): Record<string, Value> {
  const values: Record<string, Value> = {};
  for (const key of keys) values[key] = valueFor(key);
  return values;
}
