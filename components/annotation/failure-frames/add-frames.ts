import type { HTMLElement } from 'node-html-parser';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { focusNamesIn } from '#authoring';
import type { Plan } from '#model';
import { layersLeftWithheld } from '#presentation';
import { FailureFrame } from './FailureFrame.tsx';
import { frameContentOf, playableStateOf, type PlayableState } from './frame-content.ts';
import { placeFrames, playersReplacedBy } from './placement.ts';
import { layersWithheldAt } from './withheld-layers.ts';

/** Gives the diagram of each step in a list the layers that the stage would show for that step. */
function withholdLayersOfSteps(article: HTMLElement): void {
  for (const diagram of article.querySelectorAll('li .static-diagram')) {
    const item = diagram.closest('li');
    const marker = item?.querySelector('[data-selects-state]') ?? item;
    const layers = marker ? layersLeftWithheld(layersWithheldAt(marker, article)) : [];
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

/**
 * Prepares an article's HTML for a single column, where no stage follows the text.
 * @param plans the plan of each simulation, by ID
 */
export function addFailureFrames(article: HTMLElement, plans: ReadonlyMap<string, Plan>): void {
  const stateOf = (marker: HTMLElement): PlayableState | undefined => {
    const id = marker.getAttribute('data-selects-state') ?? '';
    const plan = plans.get(id);
    const isPlayer = article.getElementById(id)?.matches(':not([data-figure], [data-set-up])');
    return plan && isPlayer ? playableStateOf(marker, plan) : undefined;
  };
  const hardwareOf = (id: string): string => Object.keys(plans.get(id)?.parts ?? {}).join();
  moveDiagramsOutOfParagraphs(article);
  const frames = placeFrames(article, (marker) => stateOf(marker) !== undefined);
  withholdLayersOfSteps(article);
  for (const player of playersReplacedBy(frames, article, hardwareOf))
    player.setAttribute('data-replaced', '');
  // Frames that follow the same block keep their order.
  for (const { marker, after } of frames.toReversed()) {
    const state = stateOf(marker);
    if (!state) continue;
    const names = focusNamesIn(marker.getAttribute('data-chosen-focus'));
    const content = frameContentOf(state, names, layersWithheldAt(marker, article));
    const html = renderToString(h(FailureFrame, content));
    const isInText = !after.matches('.scene-figure');
    after.insertAdjacentHTML(
      after.matches('li') ? 'beforeend' : 'afterend',
      isInText ? html : `<div class="scene-text">${html}</div>`,
    );
  }
}
