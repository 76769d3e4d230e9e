import type { DiagramView, Frame } from '#presentation';

/** The props shared by all diagram layouts. */
export interface DiagramLayoutProps extends DiagramView {
  readonly frame: Frame;
  /** True if the diagram belongs to a player, so its parts are buttons and mail moves. */
  readonly isLive: boolean;
}
