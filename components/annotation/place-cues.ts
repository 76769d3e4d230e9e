// Decides when each cue takes the stage.
import type { HTMLElement } from 'node-html-parser';
import type { Cue, Mentions, TagCue } from '#authoring';
import { isWithin, layersAt, markersIn, selectsState, type Marker } from './markers.ts';

export interface PlacedMarker extends Omit<Marker, 'cue'> {
  readonly cue: Cue;
}

/** The build later moves an article's styles out of the text. */
function blockAbove({ previousElementSibling: above }: HTMLElement): HTMLElement | null {
  return above?.matches('style, script') ? blockAbove(above) : above;
}

function isBesideOwnFigure({ cue, element }: Marker): boolean {
  const figures = element.closest('.with-stage')?.querySelectorAll('.scene-figure > figure');
  return figures?.some(({ id }) => id === cue.figure) ?? false;
}

/** Returns when a tag that names a state takes the stage, given the others in its block. */
function triggerOfState(marker: Marker, neighbours: readonly Marker[]): Cue['on'] {
  const { cue } = marker;
  const isOverridden =
    cue.kind === 'reading' && neighbours.some((each) => each.cue.kind !== 'reading');
  if (isOverridden || !isBesideOwnFigure(marker)) return undefined;
  // An invisible marker of another figure keeps the stage until a click.
  const [first] = neighbours;
  const waits =
    cue.kind === 'action' && first?.element.text === '' && first.cue.figure !== cue.figure;
  return waits ? 'click' : 'scroll';
}

/** A quiz that follows an earlier moment of its own run asks about that moment, so the figure stays there. */
function premiseOf({ figure, state }: TagCue, previous: Cue | undefined): Cue['unanswered'] {
  const [own, earlier] = [state, previous?.state].map((each) =>
    typeof each === 'string' ? null : each,
  );
  const isSameRun = previous?.figure === figure && own?.actions.join() === earlier?.actions.join();
  return isSameRun && previous.kind !== 'quiz' && own && earlier && earlier.at < own.at
    ? { state: earlier, headline: previous.headline }
    : undefined;
}

/**
 * Numbers the cues. A block's first cue applies to the whole block and to the heading directly above
 * it, so that the initial state does not flash between two runs.
 * @param mentions the parts that each paragraph beside a diagram is about
 */
export function placeCues(
  markers: readonly Marker[],
  mentions: ReadonlyMap<HTMLElement, Mentions>,
): PlacedMarker[] {
  const stateMarkers = markers.filter(selectsState);
  const aboutParts = [...mentions].flatMap(([block, { focus, names = focus }]) =>
    names?.length ? block : [],
  );
  const headlineIn = (element: HTMLElement): string | undefined =>
    markersIn(element, markers).findLast(({ cue }) => cue.headline)?.cue.headline;
  let previous: PlacedMarker | undefined;

  /** A `<Focus>` in a paragraph without another cue keeps the previous state, but never a quiz's answer. */
  const focusCueOf = ({ cue, element, block }: Marker): Partial<Cue> => {
    const hasOtherCue =
      previous?.block === block ||
      stateMarkers.some((each) => isWithin(element, each.element) || isWithin(each.element, block));
    const namesParts =
      cue.focus?.join() !== 'none' && aboutParts.some((each) => isWithin(element, each));
    if (!previous || hasOtherCue || !namesParts) return {};
    const { figure, kind, unanswered } = previous.cue;
    const { state, headline } = kind === 'quiz' ? (unanswered ?? { state: null }) : previous.cue;
    return {
      on: 'scroll',
      figure,
      state,
      headline: headlineIn(block) ?? headline,
    };
  };
  const stageFieldsOf = (marker: Marker): Partial<Cue> => {
    const { cue, element, block } = marker;
    if (cue.kind === 'section') return { on: 'scroll' };
    if (cue.kind === 'focus') return focusCueOf(marker);
    if (!selectsState(marker)) return {};
    // A step of a waterfall takes its headline from a tag inside it.
    return {
      on: triggerOfState(marker, markersIn(block, stateMarkers)),
      headline: headlineIn(element),
    };
  };

  return markers.map((marker, index) => {
    const { kind, figure, state, play, measurement } = marker.cue;
    const stageFields = stageFieldsOf(marker);
    const above = stageFields.on && kind !== 'section' ? previous : undefined;
    const isBelowHeading =
      above?.cue.kind === 'section' && above.block === blockAbove(marker.block);
    const cue: Cue = {
      index,
      block: above?.block === marker.block ? above.cue.block : index,
      heading: isBelowHeading ? above.cue.index : undefined,
      kind,
      figure,
      state,
      play,
      measurement,
      unanswered: kind === 'quiz' ? premiseOf(marker.cue, above?.cue) : undefined,
      ...stageFields,
      ...(stageFields.on && mentions.get(marker.block)),
      ...((stageFields.on ?? play ?? kind === 'action') && layersAt(marker, markers)),
    };
    if (cue.on) previous = { ...marker, cue };
    return { ...marker, cue };
  });
}
