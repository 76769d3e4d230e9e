// Works out what a failure frame shows, from the cue that names its state.
import { runTimedActions, standardActions, type Playback, type TagCue } from '#authoring';
import { type Instant, type Plan } from '#model';
import {
  describeCosts,
  describeElapsedTime,
  emphasisOf,
  endingAt,
  findOutages,
  focusOf,
  layersLeftWithheld,
  startOfRun,
  stopTimesOf,
  type DiagramLayer,
  type DiagramParts,
  type Ending,
  type Frame,
  type NarratedRun,
} from '#presentation';

/** A state of a run that an action link can play. */
export interface PlayableState {
  readonly run: NarratedRun;
  readonly at: Instant;
  /** The time at which the link's playback shows its ending. */
  readonly stop: Instant;
  readonly firstAction: string;
  readonly play: Playback;
}

export interface FrameContent {
  readonly frame: Frame;
  /** The formatted time since the first action, with a note if the service recovers later. */
  readonly time: string;
  readonly focus: DiagramParts;
  readonly highlight: DiagramParts;
  readonly withheld: readonly DiagramLayer[];
  /** True to leave out the users and their network. */
  readonly isCropped: boolean;
  /** One sentence that describes the instant in the diagram. */
  readonly result: string;
  readonly costs: readonly string[];
}

/** Returns a cue's state, unless its run has several actions and is not a scripted run. */
export function playableStateOf({ state, play }: TagCue, plan: Plan): PlayableState | undefined {
  if (!state || typeof state === 'string') return undefined;
  const { actions, at } = state;
  const [firstAction] = actions;
  const script =
    play?.script ??
    plan.scenario.tries.find(
      (candidate) => standardActions(plan, candidate.do).join() === actions.join(),
    )?.id;
  if (!firstAction || (!script && actions.length > 1)) return undefined;
  const run = runTimedActions(plan, actions);
  const until = startOfRun(run) + (play?.until ?? Infinity);
  // One step of a longer run stops where the stage shows it, and not just before the next step.
  const isStep = (play?.from ?? play?.until) !== undefined;
  const hasResult = isStep && endingAt(run, at).state !== 'unfinished';
  const end = stopTimesOf(run).find((time) => !isStep || time >= at) ?? run.end;
  const stop = Math.min(hasResult ? at : end, until);
  // The picture must not be ahead of the result below it.
  return { run, at: Math.min(at, stop), stop, firstAction, play: { ...play, script } };
}

/** True if the service has been interrupted by the time that a state's playback stops. */
export const hasOutage = ({ run, stop }: PlayableState): boolean =>
  findOutages(run.timeline.service).some(({ from }) => from <= stop);

/** The costs already say that the service is online, so the caption says why. */
const captionOf = ({ state, headline, cause }: Ending): string =>
  (state !== 'down' && state !== 'unfinished' && cause) || headline;

/**
 * Returns the instant to draw, and its caption. The ending proves the most, unless everything has
 * been repaired by then. The frame then goes back to the outage.
 */
function instantOf({ run, at, stop }: PlayableState, ending: Ending): [Instant, string] {
  if (ending.partNames.length > 0) return [stop, captionOf(ending)];
  const outage = findOutages(run.timeline.service).findLast(({ to }) => to <= stop);
  if (!outage) return [at, ending.headline];
  const { from, to } = outage;
  const instant = from <= at && at < to ? at : Math.floor((from + to) / 2);
  const present = endingAt(run, instant);
  if (present.state !== 'unfinished') return [instant, present.headline];
  // A recovery in progress has no verdict yet, so the caption says that it looks ahead.
  const restoration = endingAt(run, to);
  return [
    instant,
    `Outcome: ${captionOf(restoration.state === 'unfinished' ? ending : restoration)}`,
  ];
}

/**
 * @param names the parts that the author has put in focus
 * @param layers the layers that the text has not revealed yet
 */
export function frameContentOf(
  state: PlayableState,
  names: readonly string[],
  layers: readonly DiagramLayer[],
): FrameContent {
  const { run, stop } = state;
  const ending = endingAt(run, stop);
  const [at, result] = instantOf(state, ending);
  const frame = run.frameAt(at);
  const isBeforeRecovery = frame.service !== 'online' && run.frameAt(stop).service === 'online';
  const time = describeElapsedTime(at, run.firstActionAt ?? at);
  return {
    frame,
    time: isBeforeRecovery ? `${time}, before recovery` : time,
    focus: focusOf(frame, names),
    highlight: at === stop ? focusOf(frame, names) : emphasisOf(frame, names),
    withheld: layersLeftWithheld(layers, ending.layers),
    isCropped: frame.nodes.length === 1 && !ending.layers.includes('transport'),
    result,
    costs: describeCosts(run, stop, ending),
  };
}
