import type { VNode } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { describeCount } from '#helpers';
import { isKeepingUp, type StorageGroupCopyView } from '#presentation';
import type { WalkthroughSource, WalkthroughStep } from '#widgets/walkthrough/index.ts';
import { AnimationSwitch } from '../../shared/controls/AnimationSwitch.tsx';
import { FigureFrame } from '../../shared/controls/FigureFrame.tsx';
import { StatusBand, type Cost } from '../../shared/controls/StatusBand.tsx';
import { markParts } from '../../shared/diagram/mark-parts.ts';
import { animateTraffic } from '../../shared/diagram/traffic/animate-traffic.ts';
import { StepDiagram, statusOf } from './StepDiagram.tsx';
import { useStep } from './use-step.ts';

/** Downtime is left out, because it depends on how fast the administrator works. */
function riskOf(copy: StorageGroupCopyView): Cost {
  const { atRisk } = copy;
  const cell = { name: 'data', label: 'Data at risk', isRoutine: isKeepingUp(copy) } as const;
  if (atRisk === 0) return { ...cell, value: 'None' };
  const value = atRisk === null ? 'No second copy' : describeCount(atRisk, 'change');
  return { ...cell, value, tone: 'pending' };
}

export interface WalkthroughFigureProps extends WalkthroughSource {
  readonly id: string;
  readonly title: string;
  readonly initial: WalkthroughStep;
}

/** Shows the system at the step of a procedure that the reader has reached. */
export function WalkthroughFigure({
  id,
  title,
  initial,
  ...source
}: WalkthroughFigureProps): VNode {
  const { state, phase, sentence } = useStep(id, source, initial);
  const { frame, highlight = [], withheld } = state;
  const costs = frame.copy && !withheld?.includes('risk') ? [riskOf(frame.copy)] : [];
  const area = useRef<HTMLDivElement>(null);
  const [hasTraffic, setHasTraffic] = useState(false);
  useEffect(() => {
    setHasTraffic(true);
    return animateTraffic(area.current as Element);
  }, []);
  useLayoutEffect(() =>
    markParts(area.current?.firstElementChild as Element, highlight, highlight),
  );
  return (
    <FigureFrame id={id} name={title} class="walkthrough">
      <StatusBand {...statusOf(state)} costs={costs} />
      <div ref={area} class="diagram-area">
        <StepDiagram source={source} state={state} isLive isPlaying={phase === 'during'} />
      </div>
      <span data-first-frame-end hidden />
      <div class="step-sentence" data-command={phase}>
        <p class="headline" role="status">
          {sentence}
        </p>
        {hasTraffic && <AnimationSwitch />}
      </div>
    </FigureFrame>
  );
}
