import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import type { FigureSettings } from '#widgets/figure-settings.ts';
import type { DraftJourney, DraftStep } from '#widgets/replication-loss/index.ts';
import { FigureFrame } from '../../shared/controls/FigureFrame.tsx';
import { RangeInput } from '../../shared/controls/RangeInput.tsx';
import { useTextSettings } from '../../shared/controls/use-text-settings.ts';
import { percent } from '../../shared/rendering/percent.ts';
import { DraftPicture, describeStep, toneOf } from './DraftPicture.tsx';
import { useGlide } from './use-glide.ts';

/** The wait for the log to fill is by far the longest step, so it is as wide as the other three together. */
const FIRST_STEP_WIDTH = 3;

const toTrack = (position: number): number =>
  position + Math.min(position, 1) * (FIRST_STEP_WIDTH - 1);
const fromTrack = (distance: number): number =>
  distance < FIRST_STEP_WIDTH ? distance / FIRST_STEP_WIDTH : distance - FIRST_STEP_WIDTH + 1;

interface StepSliderProps {
  readonly steps: readonly DraftStep[];
  /** The index of a step, plus the progress towards the next. */
  readonly position: number;
  /** The position that the handle is moving to. */
  readonly target: number;
  readonly showsQueues: boolean;
  readonly onDrag: (position: number) => void;
  readonly onSelect: (index: number) => void;
}

/** A drag moves freely. The arrow keys and the labels move to whole steps. */
function StepSlider(props: StepSliderProps): VNode {
  const { steps, position, target, showsQueues, onDrag, onSelect } = props;
  const last = steps.length - 1;
  const step = steps[Math.floor(target)];
  const xOf = (at: number): string => percent(toTrack(at) / toTrack(last));
  const safeFrom = xOf(steps.findIndex(({ fate }) => fate === 'safe'));
  const handleKey = (event: KeyboardEvent): void => {
    if (!event.key.startsWith('Arrow') || event.altKey || event.metaKey) return;
    event.preventDefault();
    const isForward = event.key === 'ArrowRight' || event.key === 'ArrowUp';
    onSelect(
      isForward ? Math.min(last, Math.floor(target) + 1) : Math.max(0, Math.ceil(target) - 1),
    );
  };
  return (
    <div class="step-slider">
      <svg aria-hidden="true">
        <line x2={safeFrom} y1="50%" y2="50%" />
        <line x1={safeFrom} x2="100%" y1="50%" y2="50%" />
        <circle cx={xOf(position)} cy="50%" r="12" />
      </svg>
      <RangeInput
        class="slider-overlay"
        aria-label="Progress of your draft"
        aria-valuetext={step && `${step.label}. ${describeStep(step, showsQueues)}`}
        max={toTrack(last)}
        step={0.02}
        value={toTrack(target)}
        onInput={(distance) => onDrag(fromTrack(distance))}
        onKeyDown={handleKey}
      />
      {steps.map(({ id, label, elapsed }, index) => (
        <button
          key={id}
          type="button"
          aria-pressed={id === step?.id}
          onClick={() => onSelect(index)}
        >
          {label} <small>{elapsed}</small>
        </button>
      ))}
    </div>
  );
}

interface OneChangeFigureProps {
  readonly id: string;
  readonly initial: FigureSettings;
  /** The `DraftJourney`, as JSON to keep the page small. */
  readonly results: string;
}

/** Moves one draft through log shipping, and says whether it would survive a log disk failure. */
export function OneChangeFigure({ id, initial, results }: OneChangeFigureProps): VNode {
  const journey = useMemo(() => JSON.parse(results) as DraftJourney, [results]);
  const { steps } = journey;
  const [state, setState] = useTextSettings(id, initial, ({ after = 'write', queues }) => ({
    target: steps.findIndex((one) => one.id === after),
    showsQueues: queues === 'shown',
    isDragged: false,
  }));
  const { target, showsQueues, isDragged } = state;
  const position = useGlide(target, isDragged);
  const step = steps[Math.floor(position)];
  if (!step) throw new RangeError(`there is no step at position ${position}`);
  return (
    <FigureFrame id={id} name="One change" class="one-change">
      <DraftPicture {...{ journey, step, showsQueues }} progress={position % 1} />
      <p class="draft-verdict" role="status" data-fate={step.fate} data-tone={toneOf(step)}>
        {step.fate === 'safe' && <span aria-hidden="true">✓ </span>}
        {step.verdict}
      </p>
      <p class="draft-sentence">{step.sentence}</p>
      <StepSlider
        {...{ steps, position, target, showsQueues }}
        onDrag={(to) => setState({ showsQueues, target: to, isDragged: true })}
        onSelect={(to) => setState({ showsQueues, target: to, isDragged: false })}
      />
    </FigureFrame>
  );
}
