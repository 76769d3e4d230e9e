import type { ComponentChildren, VNode } from 'preact';
import { useContext } from 'preact/hooks';
import { TrafficKey } from '../traffic/Traffic.tsx';
import { DiagramModeContext } from './Part.tsx';

interface LegendProps {
  /** The traffic that the diagram has if it is live. A cluster has requests and heartbeats. */
  readonly traffic?: 'server' | 'cluster';
  readonly children: ComponentChildren;
}

/** Explains the symbols that have no label of their own. A player shows this in its More menu. */
export function Legend({ traffic, children }: LegendProps): VNode {
  const isLive = useContext(DiagramModeContext) === 'live';
  return (
    <div class="diagram-legend">
      {children}
      {isLive && traffic && <TrafficKey hasHeartbeats={traffic === 'cluster'} />}
    </div>
  );
}
