// Collects what the text, the reader and the run ask of a player's diagram.
import { useCallback, useLayoutEffect, useMemo, useState } from 'preact/hooks';
import {
  diagramViewOf,
  focusOf,
  isPartWithheld,
  layersOfActions,
  layersOfEvent,
  layersWithheld,
  undrawnLayersOf,
  type DetailLevel,
  type DiagramLayer,
  type DiagramRequest,
  type DiagramView,
} from '#presentation';
import { endingOf, type SimulationStore, type SimulationView } from '#stores';
import { figureRootOf } from '../../article/index.ts';
import { useStore } from '../../shared/rendering/use-store.ts';
import { useAttention, useHeldNames } from '../page/use-attention.ts';

/** Matches a player whose routine messages `layers.css` hides. */
const WITHOUT_MAIL = '.scene [data-withheld*="transport"]';

export interface DiagramOptions {
  readonly detail?: DetailLevel;
  /** The layers that the article reveals one by one. */
  readonly stagedLayers?: readonly DiagramLayer[];
  /** The layers that this figure withholds unless an action targets them. */
  readonly hiddenLayers?: readonly DiagramLayer[];
}

/** Keeps the failures that a player offers in step with the parts that its diagram shows. */
export interface ShownParts {
  readonly isPartShown: (part: string) => boolean;
  /** Shows every layer beside a list that can name any part. Returns a function that stops. */
  readonly showAllParts: () => () => void;
}

/** Returns the layers of the key moments so far, and of the ending or the current caption. */
function narratedLayersOf(view: SimulationView): readonly DiagramLayer[] {
  const { plan, execution } = view.narratedRun;
  const moments = view.episode?.moments.filter(({ at }) => at <= view.cursor) ?? [];
  const event = view.frame.narratedEvent && execution.occurrences[view.frame.narratedEvent.id];
  const latest = endingOf(view)?.layers ?? (event ? layersOfEvent(plan, event) : []);
  return [...moments.flatMap(({ layers }) => layers), ...latest];
}

/** True if the reader is going through the steps of a run, or watching normal operation. */
const isShowingDetail = ({ episode, narration, cursor, narratedRun }: SimulationView): boolean =>
  episode ? narration === 'steps' : cursor > narratedRun.plan.scenario.start;

function useWithheldLayers(
  id: string,
  { $view, normalOperation }: SimulationStore,
  { stagedLayers = [], hiddenLayers = [] }: DiagramOptions,
  isHydrated: boolean,
): readonly DiagramLayer[] {
  const attention = useAttention(id);
  const view = useStore($view);
  useLayoutEffect(() => {
    const root = figureRootOf(id);
    if (root) normalOperation.skipMailWhile(() => root.matches(WITHOUT_MAIL));
  }, [id, normalOperation]);
  // Hydration does not update attributes, so the first render must match the server's.
  const {
    revealedLayers = [],
    withdrawnLayers = [],
    readerFigures = [],
  } = isHydrated ? attention : {};
  const { plan, execution } = view.narratedRun;
  const isReaders = readerFigures.includes(id);
  const showsAll = isReaders && isShowingDetail(view) && !normalOperation.$isShown.get();
  const unrevealed = stagedLayers.filter((layer) => !revealedLayers.includes(layer));
  const claims = {
    hidden: hiddenLayers,
    withdrawn: showsAll ? [] : withdrawnLayers,
    unrevealed: showsAll ? [] : unrevealed,
    ofActions: layersOfActions(plan, execution.occurrences, view.cursor),
    ofNarration: narratedLayersOf(view),
  };
  return layersWithheld(claims, isReaders);
}

interface PlayerDiagram extends ShownParts {
  /** The object changes only with the frame, or with what is asked of it. */
  readonly diagramView: DiagramView;
  /** The layers that the author has hidden, and no action has targeted. */
  readonly hiddenLayers: readonly DiagramLayer[];
}

export function useDiagramView(
  id: string,
  simulation: SimulationStore,
  options: DiagramOptions,
  isHydrated: boolean,
): PlayerDiagram {
  const view = useStore(simulation.$view);
  const { frame, narratedRun } = view;
  const withheld = useWithheldLayers(id, simulation, options, isHydrated);
  const names = useHeldNames(id, view, 'focus').filter((name) => name !== 'none');
  const [openLists, setOpenLists] = useState(0);
  const showAllParts = useCallback(() => {
    setOpenLists((count) => count + 1);
    return () => setOpenLists((count) => count - 1);
  }, []);
  const request = JSON.stringify({
    detail: options.detail,
    withheld: openLists > 0 ? [] : withheld,
    focus: isHydrated ? focusOf(frame, names) : [],
  });
  const diagramView = useMemo(
    () => diagramViewOf(frame, JSON.parse(request) as DiagramRequest),
    [frame, request],
  );
  const undrawn = undrawnLayersOf(frame, diagramView).join();
  const isPartShown = useCallback(
    (part: string) => !isPartWithheld(narratedRun.plan, part, undrawn.split(',') as DiagramLayer[]),
    [narratedRun.plan, undrawn],
  );
  const hiddenLayers = options.hiddenLayers?.filter((layer) => withheld.includes(layer)) ?? [];
  return { diagramView, hiddenLayers, isPartShown, showAllParts };
}
