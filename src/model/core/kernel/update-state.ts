/** Sets several members of a state object. Unlike `Object.assign`, an unknown key is a type error. */
export function updateState<State extends object>(
  state: State,
  changes: NoInfer<Partial<State>>,
): void {
  Object.assign(state, changes);
}
