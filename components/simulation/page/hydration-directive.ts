import type { ClientDirective } from 'astro';
import { dispatchSimulationEvent } from './dom-events.ts';
import type { SimulationDomEvent } from './dom-events.ts';
import { isSimulationTargetedByUrl } from './url-fragment.ts';
import { showLoadError } from './load-error.ts';

const HYDRATION_REQUEST_EVENT: SimulationDomEvent = 'simulation-wanted';

/**
 * The `client:wanted` directive. It loads and hydrates an island when the island nears the
 * viewport, or as soon as an action link or the URL targets it.
 */
const hydrateOnDemand: ClientDirective = (load, _options, element) => {
  const { simulation, widget } =
    element.querySelector<HTMLElement>('[data-simulation], [data-widget]')?.dataset ?? {};
  const id = simulation ?? widget ?? '';
  let started = false;
  const start = async (): Promise<void> => {
    if (started) return;
    started = true;
    observer.disconnect();
    const hydrate = await load();
    // Evaluating the modules and rendering are both slow, so they run as separate tasks.
    await new Promise((resolve) => setTimeout(resolve));
    await hydrate();
  };
  const observer = new IntersectionObserver(
    (entries) => {
      if (entries.some(({ isIntersecting }) => isIntersecting)) void start();
    },
    { rootMargin: '300px' },
  );
  for (const child of element.children) observer.observe(child);
  let hasLoadFailed = false;
  const reportLoadFailure = (): void => {
    hasLoadFailed = true;
    dispatchSimulationEvent('simulation-missing', id);
  };
  document.addEventListener(HYDRATION_REQUEST_EVENT, (event) => {
    if ((event as CustomEvent<{ id: string }>).detail.id !== id) return;
    if (hasLoadFailed) reportLoadFailure();
    else void start();
  });
  const startIfLinked = (): void => {
    if (isSimulationTargetedByUrl(id)) void start();
  };
  startIfLinked();
  window.addEventListener('hashchange', startIfLinked);
  element.addEventListener('astro:hydration-error', () => {
    reportLoadFailure();
    showLoadError(element);
  });
  dispatchSimulationEvent('simulation-waits', id);
};

export default hydrateOnDemand;
