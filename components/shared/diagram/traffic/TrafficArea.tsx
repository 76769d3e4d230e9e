import type { ComponentChildren, VNode } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { animateTraffic } from './animate-traffic.ts';
import { TrafficKey } from './Traffic.tsx';

/** Contains a diagram that has traffic, but no parts to select. */
export function TrafficArea({ children }: { readonly children: ComponentChildren }): VNode {
  const area = useRef<HTMLDivElement>(null);
  useEffect(() => animateTraffic(area.current as Element), []);
  return (
    <div ref={area} class="diagram-area">
      {children}
      {/* The More menu shows a copy of the legend. */}
      <div hidden>
        <div class="diagram-legend">
          <TrafficKey hasHeartbeats={false} />
        </div>
      </div>
    </div>
  );
}
