/**
 * Copies the simulation state so that later changes do not affect the copy. Lists and their items
 * are copied. `ValueWithCause` objects are never modified, so copies can share them.
 */
export function cloneSimulationState<State extends object>(state: State): State {
  const copy = { ...state };
  for (const key in copy) {
    const value = copy[key];
    if (Array.isArray(value)) copy[key] = value.map(copyItem) as typeof value;
  }
  return copy;
}

function copyItem<Item>(item: Item): Item {
  if (typeof item !== 'object' || item === null) return item;
  // An item with `resources` is a nested cluster state (from forced quorum), so copy it deeply.
  return 'resources' in item ? cloneSimulationState(item) : { ...item };
}
