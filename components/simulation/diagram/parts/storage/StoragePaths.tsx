import type { VNode } from 'preact';
import type { NodeView, RequestRouteView } from '#presentation';
import { memo } from '../../../../shared/rendering/memo.ts';
import { Requests } from '../../traffic/Traffic.tsx';
import { Label } from '../Part.tsx';
import { Track } from '../network/Track.tsx';
import { Wire } from '../network/Wire.tsx';

interface StoragePathsProps extends Pick<NodeView, 'paths' | 'reservationCommand'> {
  readonly routes: readonly RequestRouteView[];
}

/** Draws a node's paths to the array, with the reservation renewal or challenge that it is sending. */
export const StoragePaths = memo(
  ({ paths, reservationCommand, routes }: StoragePathsProps): VNode => {
    const workingPath = Math.max(
      0,
      paths.findIndex(({ state }) => state !== 'cut'),
    );
    return (
      <span class="storage-paths" data-signal={reservationCommand?.kind}>
        {paths.map((path) => (
          <Wire key={path.id} {...path}>
            {routes.some((route) => route.path === path.id) && <Requests />}
          </Wire>
        ))}
        {reservationCommand && (
          <Track
            class="reservation"
            x={(workingPath + 0.5) / Math.max(1, paths.length)}
            y={reservationCommand.position}
          >
            {reservationCommand.waitProgress !== null && (
              <circle
                r="10"
                pathLength="1"
                stroke-dasharray={`${reservationCommand.waitProgress} 1`}
              />
            )}
            <path d="m0-6 6 6-6 6-6-6z" />
          </Track>
        )}
        {reservationCommand?.kind === 'challenge' && (
          <i>
            <Label full="challenges the owner" />
          </i>
        )}
      </span>
    );
  },
);
