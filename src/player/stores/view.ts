import { atom, type ReadableAtom } from 'nanostores';
import {
  currentBranch,
  createRunHistory,
  markViewedUpToTime,
  type RunHistory,
  type Instant,
  type Plan,
  type World,
} from '#model';
import {
  explainKeyMoment,
  inThirdPerson,
  narrateRun,
  type Frame,
  type NarratedEvent,
  type NarratedRun,
} from '#presentation';
import { episodeReaching, firstEpisodeOf, type Episode } from './episode.ts';
import { reuseUnchanged } from './structural-sharing.ts';

/** The state needed to render a simulation at the playback position. */
export interface SimulationView {
  readonly cursor: Instant;
  readonly narratedRun: NarratedRun;
  readonly frame: Frame;
  /** The simulation state from which the diagram data was built. */
  readonly world: World;
  readonly history: RunHistory;
  /** Null before the first action. */
  readonly episode: Episode | null;
  /** The key moments (`summary`), the explanation of one of them, or the full narration (`steps`). */
  readonly narration: 'summary' | 'moment' | 'steps';
  /** The furthest time that the reader has viewed in this run. */
  readonly seenUntil: Instant;
  /**
   * The message to show: why an action or link was refused, or a notice that the link is from
   * another scenario version. Empty if there is none.
   */
  readonly notice: string;
  /** True if the article's text has just gone back in a run that the reader watched. */
  readonly isRewound?: boolean;
}

type ViewSource = Pick<
  SimulationView,
  'history' | 'narratedRun' | 'episode' | 'narration' | 'notice' | 'isRewound'
>;

/** The fields to change in the view. With a new `history`, the run and episode default to its own. */
export type ViewUpdate = Partial<ViewSource>;

/** Moves the playback position to a time within the run, and optionally changes other fields. */
export type ViewUpdater = (at: Instant, change?: ViewUpdate) => void;

export interface ViewStore {
  readonly $view: ReadableAtom<SimulationView>;
  readonly show: ViewUpdater;
}

/** Returns the caption that the narration and the diagram's focus follow. */
function captionOf(
  { narratedRun, episode, narration, history }: ViewSource,
  frame: Frame,
): NarratedEvent | null {
  const moment = narration !== 'steps' && episode?.moments.findLast(({ at }) => at <= frame.at);
  if (moment && narration === 'summary') {
    const { id, at, eventAt, headline, partNames } = moment;
    return { id, at, eventAt, text: headline, why: '', names: partNames };
  }
  const caption = moment ? explainKeyMoment(narratedRun, moment) : frame.narratedEvent;
  return caption && currentBranch(history).isLoadedByArticle
    ? inThirdPerson(narratedRun.execution, caption)
    : caption;
}

function viewOf(source: ViewSource, at: Instant): SimulationView {
  const { narratedRun } = source;
  const { start } = narratedRun.plan.scenario;
  const cursor = Math.floor(Math.min(Math.max(at, start), narratedRun.end));
  const history = markViewedUpToTime(source.history, cursor);
  const episode = source.episode && episodeReaching(narratedRun, source.episode, cursor);
  const frame = narratedRun.frameAt(cursor);
  return {
    ...source,
    cursor,
    episode,
    frame: { ...frame, narratedEvent: captionOf({ ...source, episode }, frame) },
    world: narratedRun.worldAt(cursor),
    history,
    seenUntil: currentBranch(history).seenUntil,
  };
}

function sourceOf(history: RunHistory, change: ViewUpdate = {}): ViewSource {
  const narratedRun = change.narratedRun ?? narrateRun(currentBranch(history));
  const episode = change.episode ?? firstEpisodeOf(narratedRun);
  return { history, narratedRun, episode, narration: 'summary', notice: '' };
}

/** Creates a view store at the start of a scenario, with no actions. */
export function createViewStore(plan: Plan): ViewStore {
  const $view = atom(viewOf(sourceOf(createRunHistory(plan)), plan.scenario.start));
  return {
    $view,
    show(at, change = {}) {
      const previousView = $view.get();
      const source = change.history ? sourceOf(change.history, change) : previousView;
      const view = viewOf({ ...source, notice: '', isRewound: false, ...change }, at);
      $view.set({ ...view, frame: reuseUnchanged(previousView.frame, view.frame) });
    },
  };
}
