import type { VNode } from 'preact';
import type { NodeView, RequestRouteView } from '#presentation';
import { memo } from '../../../rendering/memo.ts';
import { Requests } from '../../traffic/Traffic.tsx';
import { Wire } from '../network/Wire.tsx';

interface StoragePathsProps extends Pick<NodeView, 'paths'> {
  readonly routes: readonly RequestRouteView[];
  /** The node's column, if it shares the array. */
  readonly side?: number;
  /** The lane on top of the array, if a cable continues the paths to a lock. */
  readonly lane?: 'back' | 'front' | undefined;
}

/** Draws a node's paths to the array. */
export const StoragePaths = memo(({ paths, routes, side, lane }: StoragePathsProps): VNode => (
  <span class="storage-paths" data-side={side} data-lane={lane}>
    {paths.map((path) => (
      <Wire key={path.id} {...path}>
        {routes.some((route) => route.path === path.id) && <Requests />}
      </Wire>
    ))}
  </span>
));
