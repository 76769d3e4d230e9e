import type { Instant } from '../../core/kernel/instant.ts';
import type { Refusal } from '../../core/wording/refusals.ts';
import type { Action } from '../../subsystem.ts';

export interface TimedAction {
  readonly at: Instant;
  readonly action: Action;
}

/** An action that was refused, with the reason. It changed nothing and recorded no event. */
export interface RefusedAction extends TimedAction {
  readonly reason: Refusal;
}
