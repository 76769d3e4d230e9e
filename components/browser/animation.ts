// Decides whether diagrams may move while the reader is not playing a run.
import { atom, computed, onMount, type ReadableAtom } from 'nanostores';
import { reducedMotionQuery } from './reduced-motion.ts';

const STORAGE_KEY = 'animation';
const IDLE_AFTER_MS = 30_000;
const INPUT_EVENTS = ['pointermove', 'pointerdown', 'keydown', 'scroll'];

/** Returns the browser's storage, except in an embed, which stores nothing. */
const storage = (): Storage | null =>
  document.querySelector('[data-embedded]') ? null : localStorage;

/** Calls a listener now and on each of the events, until the returned function is called. */
function follow(target: EventTarget, events: readonly string[], listener: () => void): () => void {
  for (const event of events) target.addEventListener(event, listener, true);
  listener();
  return () => {
    for (const event of events) target.removeEventListener(event, listener, true);
  };
}

/** False if the reader has paused the animation, on this page or an earlier one. */
export const $isAnimationOn = atom(true);
const $isMotionReduced = atom(false);
const $isReaderIdle = atom(false);

export function setAnimationOn(isOn: boolean): void {
  try {
    if (isOn) storage()?.removeItem(STORAGE_KEY);
    else storage()?.setItem(STORAGE_KEY, 'off');
  } catch {
    // If storage is blocked, the choice applies only to this page.
  }
  $isAnimationOn.set(isOn);
}

function restoreChoice(): void {
  try {
    const stored = storage();
    if (stored) $isAnimationOn.set(stored.getItem(STORAGE_KEY) !== 'off');
  } catch {
    // If storage is blocked, there is no choice to restore.
  }
}

if (typeof document !== 'undefined') {
  follow(window, ['pageshow', 'storage'], restoreChoice);
  onMount($isMotionReduced, () => {
    const query = reducedMotionQuery();
    return follow(query, ['change'], () => $isMotionReduced.set(query.matches));
  });
  onMount($isReaderIdle, () => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    return follow(window, INPUT_EVENTS, () => {
      $isReaderIdle.set(false);
      clearTimeout(timer);
      timer = setTimeout(() => $isReaderIdle.set(true), IDLE_AFTER_MS);
    });
  });
}

/** True if the animation is on, motion is not reduced, and the reader's last input was recent. */
export const $mayAnimate: ReadableAtom<boolean> = computed(
  [$isAnimationOn, $isMotionReduced, $isReaderIdle],
  (isOn, isMotionReduced, isReaderIdle) => isOn && !isMotionReduced && !isReaderIdle,
);
