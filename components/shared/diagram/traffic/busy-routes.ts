import type { RequestRouteView } from '#presentation';
import type { DiagramLayoutProps } from '../diagram-props.ts';

const NO_ROUTES: readonly RequestRouteView[] = [];

/** Returns the routes on which a diagram draws requests. A static diagram has none. */
export const busyRoutesOf = ({
  frame: { traffic },
  isLive,
}: Pick<DiagramLayoutProps, 'frame' | 'isLive'>): readonly RequestRouteView[] =>
  isLive && !traffic.isIdle ? traffic.routes : NO_ROUTES;
