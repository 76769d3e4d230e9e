import type { ParameterName } from '#model';
import { buildShareLinkFragment } from '#presentation';
import type { SimulationStore } from '#stores';

/** The events that come before a link is followed, copied or opened in a new tab. */
const LINK_EVENTS = ['pointerdown', 'focus', 'click'] as const;

/** Returns the link fields for the changed parameters and the run at the playback position. */
function runFieldsOf({ plan, $view }: SimulationStore): readonly string[] {
  const { narratedRun, cursor } = $view.get();
  const { run } = narratedRun.execution;
  const changed = Object.entries(run.plan.scenario.parameters)
    .filter(([name, value]) => value !== plan.scenario.parameters[name as ParameterName])
    .map(([name, value]) => `${name}=${value}`);
  return run.actions.length > 0
    ? [...changed, buildShareLinkFragment(run, cursor).slice(1)]
    : changed;
}

/** Adds the current run to a simulation's "Open in playground" link. Returns a cleanup function. */
export function addCurrentRunToPlaygroundLink(id: string, simulation: SimulationStore): () => void {
  const link = document.querySelector<HTMLAnchorElement>(
    `[data-playground-link="${CSS.escape(id)}"]`,
  );
  if (!link) return () => undefined;
  // The first field keeps the semicolon that ends a non-ASCII scenario name.
  const [design] = link.hash.split(/;\b/);
  const update = (): void => {
    link.hash = [design, ...runFieldsOf(simulation)].join(';');
  };
  for (const event of LINK_EVENTS) link.addEventListener(event, update);
  return () => LINK_EVENTS.forEach((event) => link.removeEventListener(event, update));
}
