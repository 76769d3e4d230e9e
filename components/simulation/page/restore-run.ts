import { encodedRunOf, parseShareLink } from '#presentation';
import type { Parameters } from '#model';
import { shareLinkOf, type SimulationStore } from '#stores';
import { firstUserActionOf } from '../player/current-run-queries.ts';
import { $savedRuns, giveControlToReader } from '../../article/index.ts';
import { withSessionStorage } from '../../browser/session-storage.ts';

/** A run saved in session storage: its share link and any parameters that the reader changed. */
interface SavedRun {
  readonly link: string;
  /** The parameters that the reader changed. */
  readonly numbers: Readonly<Partial<Parameters>>;
}

function savedRunOf(simulation: SimulationStore): SavedRun | null {
  const { plan, $view } = simulation;
  const { run } = $view.get().narratedRun.execution;
  const originalParameters = plan.scenario.parameters;
  const changedParameters = Object.entries(run.plan.scenario.parameters).filter(
    ([name, value]) => value !== originalParameters[name as keyof Parameters],
  );
  if (firstUserActionOf(simulation) === '' && changedParameters.length === 0) return null;
  return {
    link: encodedRunOf(shareLinkOf($view.get())),
    numbers: Object.fromEntries(changedParameters),
  };
}

function openSavedRun(
  simulation: SimulationStore,
  { link, numbers: changedParameters }: SavedRun,
): void {
  // The saved run comes from session storage, so the length limit for URLs does not apply.
  const linked = parseShareLink(simulation.plan, link, Infinity);
  if (linked.actions !== null) simulation.open(linked, changedParameters);
}

const isHistoryNavigation = (): boolean =>
  performance
    .getEntriesByType('navigation')
    .some((entry) => 'type' in entry && entry.type === 'back_forward');

/**
 * Saves the run on leaving the page and restores it on going back. An embedded simulation stores
 * nothing, because it runs on other people's sites. Returns a cleanup function.
 */
export function restoreRunOnBackNavigation(id: string, simulation: SimulationStore): () => void {
  if (document.querySelector('[data-embedded]')) return () => {};
  const key = `run ${location.pathname}#${id}`;
  const saved = isHistoryNavigation()
    ? withSessionStorage((storage) => storage.getItem(key))
    : null;
  if (saved !== null) {
    openSavedRun(simulation, JSON.parse(saved) as SavedRun);
    giveControlToReader(id);
  }
  const save = (): void => {
    // If the text has replaced the reader's run, going back returns to that run.
    const restore = $savedRuns.get()[id];
    if (restore && !savedRunOf(simulation)) {
      giveControlToReader(id);
      restore();
    }
    const run = savedRunOf(simulation);
    withSessionStorage((storage) =>
      run ? storage.setItem(key, JSON.stringify(run)) : storage.removeItem(key),
    );
  };
  window.addEventListener('pagehide', save);
  return () => {
    window.removeEventListener('pagehide', save);
    // The next player with this ID may show a different cluster.
    withSessionStorage((storage) => storage.removeItem(key));
  };
}
