import type { VNode } from 'preact';
import { percent } from '../rendering/percent.ts';
import { RangeInput } from './RangeInput.tsx';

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
  const x = percent(Math.min(1, Math.max(0, (value - min) / (max - min))));
  return (
    <label class="figure-slider">
      {name}
      <svg aria-hidden="true">
        <line x2={x} y1="50%" y2="50%" />
        <svg x={x} y="50%">
          <rect class="slider-handle" />
          <text dy="0.35em">{text}</text>
        </svg>
      </svg>
      <RangeInput
        class="slider-overlay"
        aria-label={name}
        aria-valuetext={spokenText}
        min={min}
        max={max}
        value={value}
        disabled={disabled}
        onInput={onInput}
        onChange={({ currentTarget }) => props.onRelease?.(currentTarget.valueAsNumber)}
      />
    </label>
  );
}
