import { INSTALLATION_STAGES } from './installation/index.ts';
import { LCR_STAGES } from './lcr-procedures/index.ts';
import type { StageSet } from './stages.ts';

/** The sets that `<Walkthrough stages="…">` can name. Each needs an island in `Walkthrough.astro`. */
export const STAGE_SETS: Readonly<Record<string, StageSet>> = {
  lcr: LCR_STAGES,
  scc: INSTALLATION_STAGES,
};

// An island imports one set by name, so that its bundle leaves out the others.
export { INSTALLATION_STAGES } from './installation/index.ts';
export { LCR_STAGES } from './lcr-procedures/index.ts';
