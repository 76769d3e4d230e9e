import type { VNode } from 'preact';
import { diagramViewOf, type DiagramParts, type DiagramRequest, type Frame } from '#presentation';
import { Diagram } from '../diagram/Diagram.tsx';
import { StateIcon } from '../controls/StateIcon.tsx';
import { serviceStatusOf } from '../controls/service-status-labels.ts';
import { timeLabelOf } from './time-label.ts';

interface StaticClusterDiagramProps extends Pick<DiagramRequest, 'focus' | 'withheld'> {
  readonly frame: Frame;
  /** The formatted time since the first action. Without it, the diagram has no status line. */
  readonly time: string | undefined;
  /** The parts to emphasise, if they are not those in focus. Only an article's diagrams can do this. */
  readonly highlight?: DiagramParts;
  /** True to leave out the users and their network. */
  readonly isCropped?: boolean;
}

/** Draws the cluster at one instant, below the state of its service. */
export function StaticClusterDiagram({
  frame,
  time,
  focus = [],
  highlight = focus,
  withheld = [],
  isCropped = false,
}: StaticClusterDiagramProps): VNode {
  const { tone, headline } = serviceStatusOf(frame);
  return (
    <div class={isCropped ? 'static-diagram cropped' : 'static-diagram'}>
      {time !== undefined && (
        <div class="static-status" data-tone={tone}>
          <StateIcon tone={tone} />
          <b>{headline}</b> <span>{timeLabelOf(time)}</span>
        </div>
      )}
      <Diagram
        frame={frame}
        highlight={highlight}
        view={diagramViewOf(frame, { focus, withheld, isSmall: true })}
      />
    </div>
  );
}
