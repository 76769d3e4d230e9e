import type { ComponentChildren, VNode } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { animateTraffic } from './animate-traffic.ts';

/** Contains a diagram that has traffic, but no parts to select. */
export function TrafficArea({ children }: { readonly children: ComponentChildren }): VNode {
  const area = useRef<HTMLDivElement>(null);
  useEffect(() => animateTraffic(area.current as Element), []);
  return (
    <div ref={area} class="diagram-area">
      {children}
    </div>
  );
}
