import type { VNode } from 'preact';
import type { Frame } from '#presentation';
import { Diagram } from '../simulation/diagram/Diagram.tsx';
import { StateIcon } from '../simulation/diagram/StateIcon.tsx';
import { SERVICE_STATUS_LABELS } from '../simulation/player/service-status-labels.ts';

function describeService({ replicas, databases, mail, identity, displayedService }: Frame): string {
  const service = mail ? 'Mail' : identity.name;
  return (
    (replicas ?? databases)?.status[0] ??
    `${service} is ${SERVICE_STATUS_LABELS[displayedService].label}`
  );
}

interface StaticClusterDiagramProps {
  readonly frame: Frame;
  /** The formatted time since the first action. */
  readonly time: string;
  /** False to leave out the timeouts of an availability group. */
  readonly showsTimeouts?: boolean;
}

/** Draws the cluster at one instant, below the state of its service. */
export function StaticClusterDiagram({
  frame,
  time,
  showsTimeouts = true,
}: StaticClusterDiagramProps): VNode {
  const { tone } = frame.databases ?? SERVICE_STATUS_LABELS[frame.displayedService];
  return (
    <div class="static-diagram">
      <div class="static-status" data-tone={tone}>
        <StateIcon tone={tone} />
        <b>{describeService(frame)}</b> {time}
      </div>
      <Diagram
        frame={frame}
        detail={frame.replicas && showsTimeouts ? 'timeouts' : 'parts'}
        isSmall
      />
    </div>
  );
}
