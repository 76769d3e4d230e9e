import type { ComponentChildren, RefObject, VNode } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { Frame } from '#presentation';
import { DiagramElementDefinition } from './DiagramElementDefinition.tsx';
import { animateTraffic } from './traffic/animate-traffic.ts';

interface DiagramAreaProps {
  readonly frame: Pick<Frame, 'definitions' | 'narratedEvent'>;
  /** The ID of the component whose menu is open, if any. */
  readonly selected?: string;
  /** True while playback is too fast to show moving objects. */
  readonly isFast?: boolean;
  readonly areaRef?: RefObject<HTMLDivElement>;
  readonly children: ComponentChildren;
}

/** Contains a live diagram, and defines the part that the reader points at, taps or moves to. */
export function DiagramWithDefinitions(props: DiagramAreaProps): VNode {
  const ownRef = useRef<HTMLDivElement>(null);
  const { frame, selected = '', areaRef = ownRef, isFast, children } = props;
  useEffect(() => animateTraffic(areaRef.current as Element), [areaRef]);
  return (
    <div
      ref={areaRef}
      class="diagram-area"
      data-fast={isFast}
      role="group"
      aria-label="Diagram"
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- It handles the arrow keys.
      tabIndex={0}
    >
      {children}
      <DiagramElementDefinition frame={frame} selected={selected} />
    </div>
  );
}
