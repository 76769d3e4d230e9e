import type { VNode } from 'preact';
import type { Frame } from '#presentation';
import type { WalkthroughState } from '#widgets/stages.ts';
import { stageSetOf } from '#widgets/walkthrough/index.ts';
import type { WalkthroughSource } from '#widgets/walkthrough/index.ts';
import type { Status } from '../../shared/controls/StatusBand.tsx';
import { Diagram } from '../../simulation/diagram/Diagram.tsx';
import { serviceStatusOf } from '../../simulation/player/status/service-status-labels.ts';

export const statusOf = ({ status, frame }: WalkthroughState): Status =>
  status ?? serviceStatusOf(frame);

/** The step has its own sentence, and no clock runs to move a message or a log that is on its way. */
function atRest(frame: Frame): Frame {
  const { mail, copy } = frame;
  return {
    ...frame,
    moment: null,
    mail: mail && { ...mail, delivery: null },
    copy: copy && { ...copy, dataLoss: null, logShipping: { ...copy.logShipping, transit: null } },
  };
}

interface StepDiagramProps {
  readonly source: WalkthroughSource;
  readonly state: WalkthroughState;
  readonly isLive?: boolean;
}

export function StepDiagram({ source, state, isLive = false }: StepDiagramProps): VNode {
  return (
    <Diagram
      frame={atRest(state.frame)}
      detail={stageSetOf(source)?.detail ?? 'parts'}
      focus={state.highlight}
      isLive={isLive}
      isReadOnly
    />
  );
}
