import { ClusterDo } from './cluster-do.ts';
import { ClusterSimulation } from './cluster-simulation.ts';

/** Calling it again has no effect, because each post on a page can bring its own script tag. */
export function defineElements(): void {
  if (customElements.get('cluster-simulation')) return;
  customElements.define('cluster-simulation', ClusterSimulation);
  customElements.define('cluster-do', ClusterDo);
}
