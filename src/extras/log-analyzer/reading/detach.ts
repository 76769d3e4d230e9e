/** Copies a value, because a substring would keep the whole chunk that it came from in memory. */
export const detach = <Value>(value: Value): Value => JSON.parse(JSON.stringify(value)) as Value;
