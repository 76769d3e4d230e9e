import { buildShareLinkFragment } from '#presentation';
import type { SimulationView } from './view.ts';

/** Returns the URL fragment that opens a view's run at the same time, and with the same timeline. */
export const shareLinkOf = (
  { narratedRun, cursor, episode }: SimulationView,
  name?: string,
): string => buildShareLinkFragment(narratedRun.execution.run, cursor, name, episode?.partStarts);
