/** The logic of the CCR and SCR figures. */
import { DIVERGENCE, MOUNT_DIAL } from './ccr.ts';
import { REPLAY_LAG, SLOW_LINK } from './scr.ts';

export type { DivergencePicture, MountDialPicture } from './ccr.ts';
export type { ReplayLagPicture, SlowLinkPicture } from './scr.ts';
export { sweepTextOf, type Stop, type Sweep } from './sweep.ts';

/** The sweep of each MDX component. */
export const SWEEPS = {
  MountDial: MOUNT_DIAL,
  Divergence: DIVERGENCE,
  ReplayLag: REPLAY_LAG,
  SlowLink: SLOW_LINK,
};

export type SweepName = keyof typeof SWEEPS;
export type { SweepSettings } from './settings.ts';
