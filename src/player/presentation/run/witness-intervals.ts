import { forEachStateChange, type Execution, type Instant } from '#model';
import type { WitnessView } from '../frame/types.ts';
import { witnessView } from '../frame/quorum/witness.ts';

/** The state of the witness from `from` until the next interval or the end of the run. */
export interface WitnessInterval extends WitnessView {
  readonly from: Instant;
}

/** Returns the witness states since the first event. Empty if there is no remote witness. */
export function witnessIntervalsOf(execution: Execution): readonly WitnessInterval[] {
  const { plan } = execution.run;
  const intervals: WitnessInterval[] = [];
  if (!plan.scenario.witness) return intervals;
  forEachStateChange(execution, (at, world) => {
    const view = witnessView(execution, world, at);
    if (view && view.statusText !== intervals.at(-1)?.statusText)
      intervals.push({ ...view, from: at });
  });
  return intervals;
}
