// Works out the value of a `<Reading>`, and reports one that could mean two things.
import { RunLimitError, type Plan } from '#model';
import {
  findOutages,
  isPointInTimeMetric,
  measureRun,
  RUN_METRIC_NAMES,
  withUnitsSpelledOut,
} from '#presentation';
import type { Problem } from '../../problems.ts';
import type { Measurement } from '../table/cue-types.ts';
import { cueOfReading } from '../table/run-defaults.ts';
import { getArticleSimulation, planOfSimulation, type ArticleTable } from '../table/table.ts';
import { inReadingOrder, valuesOf, writtenValueOf, type Tag } from '../table/tags.ts';
import { runOfCue } from './moment.ts';
import { actionTextOf, runTimedActions, standardActions } from './runs.ts';

/** A reading that names its run is a total. One that is about a moment of a whole run follows its playback. */
function measurementOf(tag: Tag, plan: Plan): Measurement {
  const { of, run, do: ownActions, at, since, about, stop } = valuesOf(tag.attributes);
  const metric = RUN_METRIC_NAMES.find((name) => name === of);
  if (!metric) throw new Error(`there is no reading ${of}`);
  const choice = ownActions ? { do: ownActions } : { run: run ?? plan.scenario.tries[0]?.id };
  const actions = standardActions(plan, runOfCue(plan, choice).timedActions);
  const total = { metric, actions, at };
  if (writtenValueOf(tag, 'run')) return total;
  const isWholeRun = (at ?? stop) === undefined && (about ?? '0s') === '0s';
  const isLive = isWholeRun && isPointInTimeMetric(metric);
  return {
    ...total,
    since,
    about,
    stop,
    followedAction: isLive ? actionTextOf(actions[0] ?? '') : undefined,
  };
}

/** Measures a valid `<Reading>`. */
export function readingOf(
  tag: Tag,
  table: ArticleTable,
): { measurement: Measurement; instant: number; text: string } {
  const { scenario, simulation } = valuesOf(tag.attributes);
  const plan = planOfSimulation(
    table,
    scenario ? { scenario } : getArticleSimulation(table, simulation),
  );
  const measurement = measurementOf(tag, plan);
  const value = measureRun(runTimedActions(plan, measurement.actions), measurement);
  if (!value)
    throw new Error(`the <Reading> on line ${tag.location.line} names a time that its run lacks`);
  return { measurement, ...value, text: withUnitsSpelledOut(value.text) };
}

/**
 * Reports a total that could mean either one outage or all of a run's: it names its run beside the
 * button of one outage, or it is in a later paragraph than its cue.
 */
export function ambiguousReadingProblems(
  reading: Tag,
  tags: readonly Tag[],
  plan: Plan,
): Problem[] {
  const { of, since, about, stop } = valuesOf(reading.attributes);
  const metric = RUN_METRIC_NAMES.find((name) => name === of);
  const cue = cueOfReading(reading, inReadingOrder(tags));
  if (!metric || isPointInTimeMetric(metric) || !cue || about === undefined) return [];
  const isBeside = cue.paragraph === reading.paragraph;
  const namesRun = writtenValueOf(reading, 'run') !== undefined;
  if (namesRun ? !isBeside || cue.component !== 'Do' : isBeside) return [];
  try {
    const run = runTimedActions(plan, measurementOf(reading, plan).actions);
    const [total, own = total] = [{ metric }, { metric, since, about, stop }].map(
      (query) => measureRun(run, query)?.text,
    );
    if (own === total || findOutages(run.timeline.service).length < 2) return [];
    const fix = namesRun ? 'remove "run"' : `move it into the paragraph of that <${cue.component}>`;
    const message = `this run has several outages: "${metric}" is ${own} for the one of the <${cue.component}> on line ${cue.location.line}, and ${total} in total; for ${own}, ${fix}, or for the total, add at="end"`;
    return [{ ...reading.location, message, canPreview: true }];
  } catch (error) {
    // Another check reports a run that cannot be simulated.
    if (error instanceof RunLimitError) return [];
    throw error;
  }
}
