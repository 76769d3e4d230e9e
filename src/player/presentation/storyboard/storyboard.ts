// Summarises a run for print, the Markdown export and readers without JavaScript.
import { memoise } from '#helpers';
import type { Execution, Instant, Sentence } from '#model';
import { endingAt } from '../ending/ending.ts';
import { stopTimesOf } from '../ending/stop-time.ts';
import type { Ending } from '../ending/types.ts';
import type { Frame } from '../frame/types.ts';
import { explainKeyMoment, keyMomentsOf, type KeyMoment } from '../key-moments/key-moments.ts';
import { describeCosts } from '../ending/describe-costs.ts';
import { describeElapsedTime } from '../phrases/elapsed-time.ts';
import { sentenceFor, logLevelOf } from '../narration/event-messages.ts';
import type { NarratedRun } from '../run/narrated-run.ts';

export interface TranscriptLine extends Sentence {
  readonly time: string;
}

/** One captioned still diagram, used in place of a live simulation when JavaScript is off. */
export interface StoryboardFrame {
  readonly time: string;
  readonly text: string;
  readonly why: string;
  readonly frame: Frame;
  /** The time of `frame`, which shows the end of the step. */
  readonly until: string;
}

/** Returns the time, headline and explanation of each event, omitting the `detail` log level. */
export function transcriptOf(execution: Execution): readonly TranscriptLine[] {
  const { plan } = execution.run;
  const origin = execution.occurrences[0]?.at ?? 0;
  return execution.occurrences
    .filter((event) => logLevelOf(plan, event) !== 'detail')
    .map((event) => ({
      time: describeElapsedTime(event.at, origin),
      ...sentenceFor(plan, event),
    }));
}

const lastStopOf = (run: NarratedRun): Instant => stopTimesOf(run).at(-1) ?? run.end;

/** An ending takes several simulations, and articles, exports and embedded pages show the same runs. */
const finalEndingOf = memoise((run: NarratedRun): Ending => endingAt(run, lastStopOf(run)));

/** Returns the headline of a run's ending, its costs, and the next step if the outage continues. */
export function describeOutcome(run: NarratedRun): string {
  const ending = finalEndingOf(run);
  const { headline, state, next } = ending;
  const nextStep = state === 'down' && next && !next.startsOver ? [`Next: ${next.label}`] : [];
  const facts = [...describeCosts(run, lastStopOf(run), ending), ...nextStep];
  return [headline, ...facts.map((fact) => `${fact}.`)].join(' ');
}

const MAX_STEPS = 3;

interface Outline {
  /** The key moments that lead to the ending. */
  readonly steps: readonly KeyMoment[];
  /** The end of the outage, if the run ends with it. The ending then takes this moment's place. */
  readonly recovery?: KeyMoment;
}

function outlineOf(run: NarratedRun, from: Instant, until: Instant): Outline {
  const span = { from, until };
  const moments = keyMomentsOf(run, span, MAX_STEPS + 1);
  const last = moments.at(-1);
  return last?.role === 'recovery' && run.timeline.actionTimes.every((at) => at <= last.at)
    ? { steps: moments.slice(0, -1), recovery: last }
    : { steps: keyMomentsOf(run, span, MAX_STEPS) };
}

/** Returns up to four frames that summarise a run and close with its ending, or none without events. */
export function storyboardOf(run: NarratedRun): readonly StoryboardFrame[] {
  const { timeline, firstActionAt } = run;
  if (firstActionAt === null) return [];
  const end = lastStopOf(run);
  const { headline, cause, detail, warning, copyBenefit, comparison } = finalEndingOf(run);
  const { steps, recovery } = outlineOf(run, firstActionAt, end);
  const frames = steps.map((moment, index) => {
    const nextCaption = timeline.captions.find(({ at }) => at > moment.at);
    const nextStep = steps[index + 1] ?? recovery;
    const nextAt = Math.min(nextCaption?.at ?? Infinity, nextStep?.at ?? Infinity);
    const drawnAt = Math.min(nextAt - 1, end);
    return {
      time: describeElapsedTime(moment.eventAt, firstActionAt),
      text: moment.headline,
      why: explainKeyMoment(run, moment).why,
      frame: run.frameAt(drawnAt),
      until: describeElapsedTime(drawnAt, firstActionAt),
    };
  });
  return [
    ...frames,
    {
      // Playback runs on while clients reconnect, so the time of the recovery matches the downtime better.
      time: describeElapsedTime(recovery?.eventAt ?? end, firstActionAt),
      // Like the captions before it, the heading of the last frame has no full stop.
      text: headline.slice(0, -1),
      why: [cause, detail, warning, copyBenefit, comparison].filter(Boolean).join(' '),
      frame: run.frameAt(end),
      until: describeElapsedTime(end, firstActionAt),
    },
  ];
}
