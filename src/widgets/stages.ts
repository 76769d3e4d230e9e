// What a widget supplies so that a walkthrough can show its procedures.
import type { Scenario } from '#model';
import type { DiagramLayer, DiagramParts, DisplayStatus } from '#presentation';
import type { InspectedCluster } from './checks.ts';

/** The state that a walkthrough draws. Checks read the same state, so their output agrees with the diagram. */
export interface WalkthroughState extends InspectedCluster {
  /** Replaces the state of the service in the status band. */
  readonly status?: { readonly tone: DisplayStatus; readonly headline: string };
  /** The `data-part` or `data-term` of each element to highlight. */
  readonly highlight?: DiagramParts;
  /** The layers that the diagram leaves out. */
  readonly withheld?: readonly DiagramLayer[];
}

/** The state after one step of a procedure. */
export interface Stage extends WalkthroughState {
  /** Returns the state before the step's command, and then any states on the way to this one. */
  readonly precedingStates?: () => readonly WalkthroughState[];
}

/** Returns the text that a command prints. */
export type OutputCheck = (state: WalkthroughState) => string;

/** Named states that no scripted run reaches, such as a half-installed cluster. */
export interface StageSet {
  /** The ID of the built-in scenario that each stage receives. */
  readonly scenario: string;
  readonly detail: 'parts' | 'resources';
  readonly stages: Readonly<Record<string, (scenario: Scenario) => Stage>>;
  /** Checks that add to those in `checks.ts`, or replace them. */
  readonly checks: Readonly<Record<string, OutputCheck>>;
}
