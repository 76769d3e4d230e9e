import type { HTMLElement } from 'node-html-parser';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { actionTextOf, layersIn } from '#authoring';
import type { Plan } from '#model';
import type { DiagramLayer } from '#presentation';
import { findFigure } from '../find-figure.ts';
import { layersAt, markersIn, selectsState, type Marker } from '../markers.ts';
import type { PlacedMarker } from '../place-cues.ts';
import { buildUpStillOf, needsBuildUpStill } from './build-up.ts';
import { FailureFrame } from './FailureFrame.tsx';
import { frameContentOf, hasOutage, playableStateOf, type PlayableState } from './frame-content.ts';
import { placeFrames, playersReplacedBy } from './placement.ts';

/** Returns the layers that a marker's player withholds while the reader is at the marker. */
function layersWithheldAt(
  marker: Marker,
  markers: readonly Marker[],
  article: HTMLElement,
): DiagramLayer[] {
  const player = findFigure(article, marker.cue.figure)?.querySelector('[data-simulation]');
  const { revealed, withdrawn } = layersAt(marker, markers);
  return layersIn(player?.getAttribute('data-withheld'))
    .filter((layer) => !revealed.includes(layer) && !withdrawn.includes(layer))
    .concat(withdrawn);
}

/** Gives the diagram of each step in a list the layers that the stage would show for that step. */
function withholdLayersOfSteps(article: HTMLElement, markers: readonly Marker[]): void {
  for (const diagram of article.querySelectorAll('li .static-diagram > .cluster-diagram')) {
    const marker = markersIn(diagram.closest('li') ?? diagram, markers).find(selectsState);
    const layers = marker ? layersWithheldAt(marker, markers, article) : [];
    if (layers.length > 0) diagram.setAttribute('data-withheld', layers.join(' '));
  }
}

/** A paragraph cannot contain a diagram, so the diagram of a `<Show>` follows its paragraph. */
function moveDiagramsOutOfParagraphs(article: HTMLElement): void {
  for (const diagram of article.querySelectorAll('p .step-diagram').toReversed()) {
    diagram.closest('p')?.insertAdjacentHTML('afterend', diagram.toString());
    diagram.remove();
  }
}

function insertAfter(block: HTMLElement, html: string): HTMLElement | null | undefined {
  const isItem = block.matches('li');
  block.insertAdjacentHTML(
    isItem ? 'beforeend' : 'afterend',
    block.matches('.scene-figure') ? `<div class="scene-text">${html}</div>` : html,
  );
  return isItem ? block.lastElementChild : block.nextElementSibling;
}

/** Call this after the frames are in place, so that no block gets two stills. */
export function addBuildUpStills(
  article: HTMLElement,
  markers: readonly Marker[],
  plans: ReadonlyMap<string, Plan>,
): void {
  for (const marker of markers) {
    const plan = plans.get(marker.cue.figure);
    if (!plan || !needsBuildUpStill(marker)) continue;
    const still = buildUpStillOf(marker, plan, layersWithheldAt(marker, markers, article));
    if (still) insertAfter(marker.block, still);
  }
}

/**
 * Prepares an article's HTML for a single column, where no stage follows the text. Returns the cues
 * of the frames' buttons, which are numbered after the markers.
 * @param plans the plan of each simulation, by ID
 */
export function addFailureFrames(
  article: HTMLElement,
  markers: readonly Marker[],
  plans: ReadonlyMap<string, Plan>,
): PlacedMarker[] {
  const stateOf = ({ cue }: Marker): PlayableState | undefined => {
    const plan = plans.get(cue.figure);
    const isPlayer =
      plan && findFigure(article, cue.figure)?.matches(':not([data-figure], [data-set-up])');
    return isPlayer ? playableStateOf(cue, plan) : undefined;
  };
  const hardwareOf = (id: string): string => Object.keys(plans.get(id)?.parts ?? {}).join();
  moveDiagramsOutOfParagraphs(article);
  const frames = placeFrames(article, markers, (marker) => {
    const state = stateOf(marker);
    return state && { hasOutage: hasOutage(state) };
  });
  withholdLayersOfSteps(article, markers);
  for (const player of playersReplacedBy(frames, article, hardwareOf))
    player.setAttribute('data-replaced', '');
  // Frames that follow the same block keep their order.
  return frames.toReversed().flatMap(({ marker, after }, position) => {
    const state = stateOf(marker);
    if (!state) return [];
    const { figure, focus = [] } = marker.cue;
    const control = marker.element.querySelector('[data-do]') ?? marker.element;
    const link = {
      href: control.getAttribute('href') ?? `#${figure}`,
      'data-figure-id': figure,
      'data-do': actionTextOf(state.firstAction),
    };
    const content = frameContentOf(state, focus, layersWithheldAt(marker, markers, article));
    const frame = insertAfter(after, renderToString(h(FailureFrame, { ...content, link })));
    const element = frame?.querySelector('[data-do]');
    const index = markers.length + position;
    const cue = {
      index,
      block: index,
      kind: 'link',
      figure,
      state: null,
      play: state.play,
      ...layersAt(marker, markers),
    } as const;
    return element ? { cue, element, block: element } : [];
  });
}
