import { atom } from 'nanostores';
import type { ReadableAtom } from 'nanostores';
import { currentAlternativeRun, createRunHistory, markViewedUpToTime } from '#model';
import type { RunHistory, Instant, Plan, World } from '#model';
import { inThirdPerson, narrateRun } from '#presentation';
import type { Frame, NarratedRun } from '#presentation';
import { reuseUnchanged } from './structural-sharing.ts';

/** The state needed to render a simulation at the playback position. */
export interface SimulationView {
  readonly cursor: Instant;
  readonly narratedRun: NarratedRun;
  readonly frame: Frame;
  /** The simulation state from which the diagram data was built. */
  readonly world: World;
  readonly history: RunHistory;
  /** The furthest time that the reader has viewed in this run. */
  readonly seenUntil: Instant;
  /**
   * The message to show: why an action or link was refused, or a notice that the link is from
   * another scenario version. Empty if there is none.
   */
  readonly refusal: string;
}

/** The fields to change in the view. `narratedRun` defaults to the current run of `history`. */
export type ViewUpdate = Partial<Pick<SimulationView, 'history' | 'narratedRun' | 'refusal'>>;

/** Moves the playback position to a time within the run, and optionally changes other fields. */
export type ViewUpdater = (at: Instant, change?: ViewUpdate) => void;

export interface ViewStore {
  readonly $view: ReadableAtom<SimulationView>;
  readonly show: ViewUpdater;
}

function viewOf(
  narratedRun: NarratedRun,
  previousHistory: RunHistory,
  at: Instant,
  refusal = '',
): SimulationView {
  const { start } = narratedRun.plan.scenario;
  const cursor = Math.floor(Math.min(Math.max(at, start), narratedRun.end));
  const history = markViewedUpToTime(previousHistory, cursor);
  const { seenUntil, isLoadedByArticle } = currentAlternativeRun(history);
  const frame = narratedRun.frameAt(cursor);
  return {
    cursor,
    narratedRun,
    frame:
      isLoadedByArticle && frame.moment
        ? { ...frame, moment: inThirdPerson(narratedRun.execution, frame.moment) }
        : frame,
    world: narratedRun.worldAt(cursor),
    history,
    seenUntil,
    refusal,
  };
}

/** Creates a view store at the start of a scenario, with no actions. */
export function createViewStore(plan: Plan): ViewStore {
  const initialHistory = createRunHistory(plan);
  const $view = atom(
    viewOf(narrateRun(currentAlternativeRun(initialHistory)), initialHistory, plan.scenario.start),
  );
  return {
    $view,
    show(at, { history, narratedRun, refusal } = {}) {
      const previousView = $view.get();
      const run =
        narratedRun ??
        (history ? narrateRun(currentAlternativeRun(history)) : previousView.narratedRun);
      const view = viewOf(run, history ?? previousView.history, at, refusal);
      $view.set({ ...view, frame: reuseUnchanged(previousView.frame, view.frame) });
    },
  };
}
