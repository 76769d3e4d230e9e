import type { Instant } from '#model';
import { parseShareLink } from '#presentation';
import type { ParsedShareLink } from '#presentation';
import type { SimulationStore } from '#stores';
import { prefersReducedMotion } from '../player/commands.ts';
import { hasChangedParameters } from '../player/current-run-queries.ts';
import { setScrollSyncPaused, SHOW_STATE_EVENT } from './sticky-figures.ts';

/** The duration of the animation between two states of the same run, in milliseconds. */
const TRANSITION_MS = 600;

function initialStateOf({ plan }: SimulationStore): ParsedShareLink {
  return { actions: [], at: plan.scenario.start, changed: '', isLater: false, plays: false };
}

function isCurrentRun(simulation: SimulationStore, { actions }: ParsedShareLink): boolean {
  const { run } = simulation.$view.get().narratedRun.execution;
  return (
    !hasChangedParameters(simulation) && JSON.stringify(run.actions) === JSON.stringify(actions)
  );
}

/**
 * Moves the playback position to `target` and then calls `finish`. The animation stops if anything
 * else moves the playback position. Returns a function that cancels it.
 */
function animateTo(simulation: SimulationStore, target: Instant, finish: () => void): () => void {
  simulation.pause();
  let view = simulation.$view.get();
  const from = view.cursor;
  const startedAt = performance.now();
  const step = (): void => {
    if (simulation.$view.get() !== view || simulation.$playing.get()) return;
    const progress = (performance.now() - startedAt) / TRANSITION_MS;
    if (progress >= 1) return finish();
    simulation.seek(from + (target - from) * progress);
    view = simulation.$view.get();
    frame = requestAnimationFrame(step);
  };
  let frame = requestAnimationFrame(step);
  return () => cancelAnimationFrame(frame);
}

/** Shows each state that the article text names as the reader scrolls. Returns a cleanup function. */
export function showSimulationStatesOnScroll(id: string, simulation: SimulationStore): () => void {
  const player = document.querySelector(`[data-simulation="${CSS.escape(id)}"]`);
  if (!player) return () => undefined;
  const ownMarker = `[data-names-state="${CSS.escape(id)}"]`;
  let cancelAnimation = (): void => undefined;

  const show = (marker: Element, canAnimate: boolean): void => {
    const link = marker.getAttribute('data-moment')?.replace('#run=', '');
    const state = link ? parseShareLink(simulation.plan, link) : initialStateOf(simulation);
    if (state.actions === null) return;
    const open = (): void => simulation.open(state, {}, true);
    cancelAnimation();
    if (canAnimate && state.actions.length > 0 && isCurrentRun(simulation, state))
      cancelAnimation = animateTo(simulation, state.at, open);
    else open();
  };
  const onShowState = ({ target }: Event): void => {
    if (target === player || (target instanceof Element && target.matches(ownMarker)))
      show(target as Element, !prefersReducedMotion());
  };

  // A run that was opened from the URL or restored from storage takes precedence over the text.
  const current = document.querySelector(`${ownMarker}[data-current]`);
  const isUntouched = simulation.$view.get().narratedRun.firstActionAt === null;
  if (current && isUntouched && !hasChangedParameters(simulation)) show(current, false);

  document.addEventListener(SHOW_STATE_EVENT, onShowState);
  // Scroll sync restores the original parameters, so it is paused once the reader changes one.
  const unsubscribe = simulation.$view.listen(() => {
    if (hasChangedParameters(simulation)) setScrollSyncPaused(player, true);
  });
  return () => {
    cancelAnimation();
    unsubscribe();
    document.removeEventListener(SHOW_STATE_EVENT, onShowState);
  };
}
