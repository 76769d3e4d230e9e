import { formatAction } from '#model';
import { withAuthorNames } from '#model/schema';
import {
  describeElapsedTime,
  describeOutcome,
  keyMomentsOf,
  stopTimesOf,
  type NarratedRun,
} from '#presentation';
import type { SimulationResult } from './run-simulation.ts';
import { formatTextTable } from './table.ts';
import { formatEarlyStop } from './text-output.ts';

/** Returns the time and text of each key moment and each refused action, in order. */
function momentRowsOf(run: NarratedRun): readonly (readonly [time: string, text: string])[] {
  const { plan, execution } = run;
  const from = execution.run.actions[0]?.at ?? plan.scenario.start;
  const until = stopTimesOf(run).at(-1) ?? run.end;
  const refusals = execution.refusals.map(({ at, action, reason }) => ({
    eventAt: at,
    headline: `Not allowed: ${withAuthorNames(plan, formatAction(action))}. ${reason.text}`,
  }));
  return [...keyMomentsOf(run, { from, until }), ...refusals]
    .toSorted((a, b) => a.eventAt - b.eventAt)
    .map(({ eventAt, headline }) => [describeElapsedTime(eventAt, from), headline]);
}

/** Formats a run for --summary: the player's key moments, and then its ending. */
export function formatRunAsSummary(simulation: SimulationResult, columns: number): string {
  const { run } = simulation;
  const earlyStop = formatEarlyStop(simulation);
  if (earlyStop.length > 0) return earlyStop.join('\n').trimEnd();
  const result = run.firstActionAt === null ? 'No events occurred.' : describeOutcome(run);
  const rows = [...momentRowsOf(run), ['Result', result] as const];
  const width = Math.max(...rows.map(([time]) => time.length));
  return formatTextTable(rows, [width, columns - width - 2]).join('\n');
}
