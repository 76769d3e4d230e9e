// Two notes that even the shortest caption needs, because the figure would mislead without them.
import type { VNode } from 'preact';
import { runCostAt, runCostsAt } from '#presentation';
import { isAtEnding, type SimulationView } from '#stores';
import { withNonBreakingUnits } from '../../../shared/diagram/non-breaking-units.ts';
import { describeMomentTime } from '../timeline/markers.ts';

interface NoteProps {
  readonly view: SimulationView;
}

/** An earlier moment of the same outage could look like a second outage. */
export function RewindNote({ view: { isRewound, episode, cursor } }: NoteProps): VNode | null {
  if (!isRewound || !episode) return null;
  const time = withNonBreakingUnits(describeMomentTime({ eventAt: cursor }, episode));
  return <span class="rewind-note">{`Rewound to ${time}: `}</span>;
}

/** After a lossless activation, the status bar alone would suggest that the data is safe. */
export function LastCopyWarning({ view }: NoteProps): VNode | null {
  const { narratedRun, cursor, frame } = view;
  const isLastCopy = isAtEnding(view) && runCostAt(narratedRun, cursor).isLastCopy;
  if (!isLastCopy || runCostsAt(narratedRun, frame).data?.state !== 'none') return null;
  return <span class="run-warning"> There is no second copy.</span>;
}
