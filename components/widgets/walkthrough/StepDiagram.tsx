import type { VNode } from 'preact';
import { diagramViewOf, type Frame } from '#presentation';
import type { WalkthroughState } from '#widgets/stages.ts';
import type { WalkthroughSource } from '#widgets/walkthrough/index.ts';
import type { Status } from '../../shared/controls/StatusBand.tsx';
import { Diagram } from '../../shared/diagram/Diagram.tsx';
import { serviceStatusOf } from '../../shared/controls/service-status-labels.ts';

export const statusOf = ({ status, frame }: WalkthroughState): Status =>
  status ?? serviceStatusOf(frame);

/** The step has its own sentence, and a log would hang in mid-air unless a command is playing. */
function simplified(frame: Frame, isPlaying: boolean): Frame {
  const { mail, copy } = frame;
  const transit = (isPlaying && copy?.logShipping.transit) || null;
  return {
    ...frame,
    narratedEvent: null,
    mail: mail && { ...mail, delivery: null },
    copy: copy && { ...copy, dataLoss: null, logShipping: { ...copy.logShipping, transit } },
  };
}

interface StepDiagramProps {
  readonly source: WalkthroughSource;
  readonly state: WalkthroughState;
  readonly isLive?: boolean;
  readonly isPlaying?: boolean;
}

export function StepDiagram({
  source,
  state,
  isLive = false,
  isPlaying = false,
}: StepDiagramProps): VNode {
  const frame = simplified(state.frame, isPlaying);
  const { highlight: focus = [], withheld = [] } = state;
  return (
    <Diagram
      frame={frame}
      view={diagramViewOf(frame, { detail: source.set?.detail ?? 'parts', focus, withheld })}
      highlight={focus}
      isLive={isLive}
      isReadOnly
    />
  );
}
