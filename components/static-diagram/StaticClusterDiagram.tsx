import type { VNode } from 'preact';
import type { Frame } from '#presentation';
import { Diagram } from '../simulation/diagram/Diagram.tsx';
import { StateIcon } from '../StateIcon.tsx';
import { serviceStatusOf } from '../simulation/player/service-status-labels.ts';

interface StaticClusterDiagramProps {
  readonly frame: Frame;
  /** The formatted time since the first action. */
  readonly time: string;
  /** True to emphasise the parts that the step is about. Only an article's diagrams can do this. */
  readonly hasFocus?: boolean;
  /** False to leave out the timeouts of an availability group. */
  readonly showsTimeouts?: boolean;
}

/** Draws the cluster at one instant, below the state of its service. */
export function StaticClusterDiagram({
  frame,
  time,
  hasFocus = false,
  showsTimeouts = true,
}: StaticClusterDiagramProps): VNode {
  const { tone, headline } = serviceStatusOf(frame);
  return (
    <div class="static-diagram">
      <div class="static-status" data-tone={tone}>
        <StateIcon tone={tone} />
        <b>{headline}</b> {time}
      </div>
      <Diagram
        frame={frame}
        hasFocus={hasFocus}
        detail={frame.replicas && showsTimeouts ? 'timeouts' : 'parts'}
        isSmall
      />
    </div>
  );
}
