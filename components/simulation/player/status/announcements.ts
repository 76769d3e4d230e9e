import { describeElapsedTime, NO_DATA_LOST, runCostsAt, type Ending } from '#presentation';
import { endingOf, type SimulationStore } from '#stores';
import { describeMomentTime } from '../timeline/markers.ts';
import { downtimeCell } from './downtime-cell.ts';

/** Includes the downtime and that nothing was lost, which sighted readers see in the status band. */
function spokenEnding(
  simulation: SimulationStore,
  { headline, cause, detail, warning, copyBenefit, next, waitsFor }: Ending,
): string {
  const { narratedRun, frame } = simulation.$view.get();
  const costs = runCostsAt(narratedRun, frame);
  const { label, value } = downtimeCell(narratedRun, frame, costs, waitsFor);
  const isLossless = frame.service === 'online' && costs.data?.state === 'none';
  return [
    headline,
    cause,
    detail,
    costs.downtime && `${label}: ${value}.`,
    isLossless && !detail.includes(NO_DATA_LOST) && NO_DATA_LOST,
    warning,
    copyBenefit,
    next && `Next: ${next.label}.`,
    next?.cost && `${next.cost}.`,
  ]
    .filter(Boolean)
    .join(' ');
}

/** Returns the statements on display: the key moments so far and the ending, or else one step. */
export function announcementsOf(simulation: SimulationStore): readonly string[] {
  const view = simulation.$view.get();
  const { notice, frame, narratedRun, episode, narration, cursor } = view;
  if (notice || !episode) return [notice];
  const ending = endingOf(view);
  const closing = ending ? [spokenEnding(simulation, ending)] : [];
  // An added action is announced first. Only a replay goes through the moments before it.
  const { resumedAt = 0 } = episode;
  const since = cursor < resumedAt ? 0 : resumedAt;
  if (narration === 'summary')
    return episode.moments
      .filter(({ at }) => at >= since && at <= cursor)
      .map((moment) => `${describeMomentTime(moment, episode)}. ${moment.headline}.`)
      .concat(closing);
  if (ending || !frame.narratedEvent) return closing;
  const { eventAt, text, why } = frame.narratedEvent;
  const from = eventAt < episode.from ? (narratedRun.firstActionAt ?? 0) : episode.from;
  return [`${describeElapsedTime(eventAt, from)}. ${text}. ${why}`];
}
