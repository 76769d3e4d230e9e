// The messages between `<cluster-simulation>` and the embedded page in its frame. Each side accepts
// them only from the other's window. A browser can have the two sides from different deployments, so
// add to a message, but change nothing in it.

/** The name of the frame's window starts with this, and ends with the theme in which it first paints. */
export const FRAME_NAME = 'cluster-simulation ';

export type Theme = 'light' | 'dark';

/** The player's props, for a frame that has no scenario of its own. */
export interface PlayerProps {
  readonly id: string;
  /** The scenario, serialised by `packScenario`. */
  readonly scenario: string;
  readonly detail?: string | undefined;
  readonly question?: string | undefined;
}

export interface ConnectMessage {
  readonly type: 'connect';
  readonly player?: PlayerProps | undefined;
  /** The `run` attribute of the simulation. */
  readonly run?: string | undefined;
  /** The attributes of its buttons, in the order of the text. Other messages use a button's index. */
  readonly buttons: readonly Readonly<Record<string, string>>[];
}

export type HostMessage =
  | ConnectMessage
  | { readonly type: 'theme'; readonly theme: Theme }
  | { readonly type: 'press'; readonly button: number };

/** The frame sends this after each change. */
export interface Report {
  readonly type: 'report';
  readonly title: string;
  /** The values of the player's `data-*` attributes. */
  readonly state: { readonly service: string; readonly owner: string; readonly phase: string };
  readonly buttons: readonly { readonly isPlaying?: boolean; readonly problem?: string }[];
}

/** `painted` means that the first frame is there, although the player's script may still be loading. */
export type FrameMessage = Report | { readonly type: 'painted' };
