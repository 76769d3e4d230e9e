/** Thrown when an action has invalid syntax or refers to something that does not exist. */
export class ActionError extends Error {
  override readonly name = 'ActionError';
}
