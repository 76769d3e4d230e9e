import type { InputHTMLAttributes, VNode } from 'preact';
import { useRef } from 'preact/hooks';

/** The horizontal distance in pixels after which a touch counts as a drag. */
const DRAG_THRESHOLD_PX = 8;

type Attributes = Pick<
  InputHTMLAttributes<HTMLInputElement>,
  | 'class'
  | 'min'
  | 'max'
  | 'step'
  | 'disabled'
  | 'aria-label'
  | 'aria-valuetext'
  | 'onChange'
  | 'onKeyDown'
>;

interface RangeInputProps extends Attributes {
  readonly value: number;
  readonly onInput: (value: number) => void;
}

/** A touch that may yet turn out to be a tap, a drag or a scroll. */
interface UndecidedTouch {
  readonly x: number;
  readonly y: number;
  /** The value under the finger. The input cannot hold it, because playback overwrites its value. */
  value?: number;
}

/** A range input that does not jump to a touch that only scrolls the page. */
export function RangeInput({ value, onInput, ...attributes }: RangeInputProps): VNode {
  const touch = useRef<UndecidedTouch | null>(null);
  const acceptTouch = (): void => {
    const touchedValue = touch.current?.value;
    touch.current = null;
    if (touchedValue !== undefined) onInput(touchedValue);
  };
  return (
    <input
      type="range"
      autocomplete="off"
      {...attributes}
      value={value}
      onInput={({ currentTarget }) => {
        if (touch.current) touch.current.value = Number(currentTarget.value);
        else onInput(Number(currentTarget.value));
      }}
      onPointerDown={({ pointerType, clientX, clientY }) => {
        touch.current = pointerType === 'touch' ? { x: clientX, y: clientY } : null;
      }}
      onPointerMove={({ clientX, clientY }) => {
        if (!touch.current) return;
        const { x, y } = touch.current;
        if (Math.abs(clientX - x) >= Math.max(DRAG_THRESHOLD_PX, Math.abs(clientY - y)))
          acceptTouch();
      }}
      onPointerUp={acceptTouch}
      // The browser has treated the touch as a scroll.
      onPointerCancel={({ currentTarget }) => {
        touch.current = null;
        currentTarget.value = String(value);
      }}
    />
  );
}
