import type { Action, Expectation, Instant, Milliseconds, Scenario, TimedAction } from '#model';
import type { CheckId } from '../checks.ts';

/** An action that the reader can take. */
export interface Choice {
  readonly id: string;
  readonly label: string;
  /** The time that passes before the reader can act again. */
  readonly takes: Milliseconds;
  readonly actions: readonly { readonly after: Milliseconds; readonly action: Action }[];
  /** The choice's effect in this incident, which the review shows after a miss. */
  readonly explanation: string | undefined;
}

/** A result to achieve. */
export interface Target extends Expectation {
  /** Replaces the generated description. */
  readonly label?: string;
}

/** A sequence of check and choice IDs, with the author's explanation of its result. */
interface Approach {
  readonly steps: readonly string[];
  readonly explanation: string;
}

/** A validated exercise. It is plain data, which the browser loads as JSON. */
export interface ExerciseDefinition {
  readonly name: string;
  /** The anchor. It comes from the title, because the file name may give the fault away. */
  readonly anchor: string;
  readonly title: string;
  readonly brief: string;
  readonly hint: string;
  readonly fault: string;
  /** The risk of acting without a check. */
  readonly risk: string | undefined;
  readonly explainedIn: string | undefined;
  readonly scenario: Scenario;
  /** The URL fragment that opens the scenario, with the exercise's parameters, in the playground. */
  readonly playgroundFragment: string | undefined;
  /** The hidden and scheduled actions, which happen whatever the reader does. */
  readonly incident: readonly TimedAction[];
  readonly start: Instant;
  readonly until: Instant;
  readonly checks: readonly CheckId[];
  readonly choices: readonly Choice[];
  readonly targets: readonly Target[];
  readonly solution: Approach;
  readonly mistake: Approach;
}

/** Everything that a reader has done. The rest of the widget's state is calculated from it. */
export interface Attempt {
  readonly steps: readonly string[];
  readonly isFinished: boolean;
}
