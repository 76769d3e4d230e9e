import type { InputHTMLAttributes, VNode } from 'preact';
import { useRef } from 'preact/hooks';
import { percent } from '../percent.ts';

/** The horizontal distance in pixels after which a touch counts as a drag. */
const DRAG_THRESHOLD_PX = 8;

type Handlers = Pick<
  InputHTMLAttributes<HTMLInputElement>,
  'onInput' | 'onPointerDown' | 'onPointerMove' | 'onPointerUp' | 'onPointerCancel'
>;

/** Returns handlers that stop the slider from jumping to a touch that only scrolls the page. */
function useTouchSafeSlider(value: number, onChange: (value: number) => void): Handlers {
  /** The start position of the current touch. Null once it is known to be a drag or a scroll. */
  const touchStart = useRef<{ readonly x: number } | null>(null);
  const commitValue = (input: HTMLInputElement): void => {
    if (Number(input.value) !== value) onChange(Number(input.value));
  };
  return {
    onInput({ currentTarget }) {
      if (!touchStart.current) commitValue(currentTarget);
    },
    onPointerDown({ pointerType, clientX }) {
      touchStart.current = pointerType === 'touch' ? { x: clientX } : null;
    },
    onPointerMove({ currentTarget, clientX }) {
      if (!touchStart.current || Math.abs(clientX - touchStart.current.x) < DRAG_THRESHOLD_PX)
        return;
      touchStart.current = null;
      commitValue(currentTarget);
    },
    onPointerUp({ currentTarget }) {
      touchStart.current = null;
      commitValue(currentTarget);
    },
    // The browser has treated the touch as a scroll.
    onPointerCancel({ currentTarget }) {
      touchStart.current = null;
      currentTarget.value = String(value);
    },
  };
}

interface SliderProps {
  readonly name: string;
  readonly min?: number;
  readonly max: number;
  readonly value: number;
  /** The value in words, which the handle shows. */
  readonly text: string;
  /** A fuller description of the value for screen readers. */
  readonly spokenText?: string;
  readonly disabled?: boolean;
  readonly onInput: (value: number) => void;
  /** Receives the value when the reader releases the handle. */
  readonly onRelease?: (value: number) => void;
}

/** A slider whose handle shows its value. A transparent range input lies over the drawing. */
export function Slider(props: SliderProps): VNode {
  const { name, min = 0, max, value, text, spokenText = text, disabled, onInput } = props;
  const handlers = useTouchSafeSlider(value, onInput);
  const x = percent(Math.min(1, Math.max(0, (value - min) / (max - min))));
  return (
    <label class="figure-slider">
      {name}
      <svg aria-hidden="true">
        <line x2={x} y1="50%" y2="50%" />
        <svg x={x} y="50%">
          <rect />
          <text dy="0.35em">{text}</text>
        </svg>
      </svg>
      <input
        type="range"
        class="slider-overlay"
        autocomplete="off"
        aria-label={name}
        aria-valuetext={spokenText}
        {...{ min, max, value, disabled, ...handlers }}
        onChange={({ currentTarget }) => props.onRelease?.(currentTarget.valueAsNumber)}
      />
    </label>
  );
}
