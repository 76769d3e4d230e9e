// Where no figure follows the text, stills show a diagram being built up, one layer after another.
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { frameOfMoment, runTimedActions } from '#authoring';
import type { Plan } from '#model';
import { focusOf, layersLeftWithheld, layersOfActions, type DiagramLayer } from '#presentation';
import { StaticClusterDiagram } from '../../shared/static-diagram/StaticClusterDiagram.tsx';
import type { Marker } from '../markers.ts';

const STILL = '.failure-frame, .step-diagram, .build-up';

/** Heartbeats are traffic, which a still does not have. */
const changesStill = ({ cue: { hides = [], reveals = [] } }: Marker): boolean =>
  [...hides, ...reveals].some((layer) => layer !== 'heartbeats');

/** True if a marker's block already has a still, or is directly above its own player. */
function hasPicture({ block, cue }: Marker): boolean {
  const next = block.nextElementSibling ?? block.parentNode?.nextElementSibling;
  const player = next?.querySelector('.simulation-figure:not([data-replaced])');
  return Boolean(
    block.querySelector(STILL) ??
    (next?.matches(STILL) || (next?.matches('.scene-figure') && player?.id === cue.figure)),
  );
}

/** True if a marker hides or reveals layers, in a block that has no picture yet. */
export const needsBuildUpStill = (marker: Marker): boolean =>
  changesStill(marker) && marker.block.matches('.scene-text > *, li') && !hasPicture(marker);

/** @param layers the layers that the text has withheld by the end of the marker's block */
export function buildUpStillOf(
  { cue: { state, focus = [] } }: Marker,
  plan: Plan,
  layers: readonly DiagramLayer[],
): string | undefined {
  if (!state || typeof state === 'string') return undefined;
  const run = runTimedActions(plan, state.actions);
  const { frame, time } = frameOfMoment({ run, at: state.at });
  const needed = layersOfActions(plan, run.execution.occurrences, state.at);
  const picture = h(StaticClusterDiagram, {
    frame,
    time,
    focus: focusOf(frame, focus),
    withheld: layersLeftWithheld(layers, needed),
  });
  return renderToString(h('div', { class: 'static-figure build-up' }, picture));
}
