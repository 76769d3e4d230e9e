import { isScrollingAutomatically } from './scroll-to-player.ts';
import { $sheet } from './single-column/sheet.ts';

/** The interval within which a second click on the same spot counts as a repeat of the first. */
const REPEAT_CLICK_MS = 2_000;
/** The double-click interval. Browsers do not report the system's own, and touch screens do not count clicks. */
export const DOUBLE_CLICK_MS = 400;
const SAME_SPOT_PX = 24;
/** A finger moves further than a mouse between the halves of a double tap. */
const DOUBLE_TAP_PX = 48;

/** The last click that was accepted, and what has happened since. */
interface AcceptedClick {
  readonly x: number;
  readonly y: number;
  readonly at: number;
  readonly control: Element | null;
  readonly label: string | undefined;
  /** True from the next frame on. An earlier scroll is a result of the click. */
  isFrameOver?: true;
  /** A reader who has scrolled is aiming at whatever is now under the pointer. */
  hasReaderScrolled?: true;
  /** True if the latest press was on the same spot, but on a different control. */
  isPressOnNewControl?: boolean;
}

let lastClick: AcceptedClick = { x: 0, y: 0, at: -Infinity, control: null, label: undefined };
/** True if the latest press was a touch. In some browsers, a click does not tell. */
let isTouch = false;

const controlOf = ({ target }: Event): Element | null =>
  (target as Element).closest('button, [role="button"], a, summary, [data-part]');

const isOnNewControl = (event: Event): boolean => controlOf(event) !== lastClick.control;

/** Uses the time of the input, because a slow device may handle the event much later. */
const isWithin = ({ timeStamp }: Event, ms: number): boolean => timeStamp - lastClick.at < ms;

const isOnSameSpot = (event: MouseEvent): boolean =>
  Math.hypot(event.clientX - lastClick.x, event.clientY - lastClick.y) <
  (isTouch && isWithin(event, DOUBLE_CLICK_MS) ? DOUBLE_TAP_PX : SAME_SPOT_PX);

/** Any diagram element counts as changed, because it may re-render only after the second click. */
const hasChanged = (control: Element | null): boolean =>
  !!control && (control.textContent !== lastClick.label || control.hasAttribute('data-part'));

/** True if the clicked control was rendered again with the same label, like a wizard's Back button. */
const isReplacement = (control: Element | null): boolean =>
  !!lastClick.label && !lastClick.control?.isConnected && control?.textContent === lastClick.label;

function isAccidental(click: MouseEvent): boolean {
  const isDoubleClick = click.detail > 1 || isWithin(click, DOUBLE_CLICK_MS);
  // A menu's button can take the place of Skip, and its items can take the place of the button.
  const usesMenu = [controlOf(click), lastClick.control].some((control) =>
    control?.matches('[data-opens]'),
  );
  if (!isDoubleClick && usesMenu) return false;
  // A double click can begin on the previous page, with a link to a figure.
  if (isScrollingAutomatically()) return click.detail > 1 || isOnSameSpot(click);
  if (!isOnSameSpot(click)) return false;
  if (isDoubleClick) return isOnNewControl(click) || hasChanged(controlOf(click));
  if (lastClick.hasReaderScrolled || isReplacement(controlOf(click))) return false;
  return isOnNewControl(click) && isWithin(click, REPEAT_CLICK_MS);
}

function filterClick(click: MouseEvent): void {
  // A click with a `detail` of 0 comes from the keyboard.
  if (click.detail === 0) return;
  if (isAccidental(click)) {
    click.preventDefault();
    // Other listeners on the document must not see the click either.
    click.stopImmediatePropagation();
    return;
  }
  const { clientX: x, clientY: y, timeStamp: at } = click;
  const control = controlOf(click);
  lastClick = { x, y, at, control, label: control?.textContent };
  requestAnimationFrame(() => (lastClick.isFrameOver = true));
}

function notePress(press: MouseEvent): void {
  lastClick.isPressOnNewControl = isOnSameSpot(press) && isOnNewControl(press);
}

function notePointer(press: PointerEvent): void {
  isTouch = press.pointerType === 'touch';
  notePress(press);
}

/** Sliders, dropdowns and the focus respond to the press, before there is a click to ignore. */
function filterPress(press: MouseEvent): void {
  // The page can move between a touch and the mouse events that follow it.
  notePress(press);
  if (press.detail > 1 && isOnNewControl(press)) press.preventDefault();
}

/** A touch moves a slider before any mouse event, so the slider's input has to be ignored. */
function filterInput(input: Event): void {
  if (lastClick.isPressOnNewControl && isWithin(input, DOUBLE_CLICK_MS))
    input.stopImmediatePropagation();
}

function noteScroll(): void {
  if (lastClick.isFrameOver && !isScrollingAutomatically()) lastClick.hasReaderScrolled = true;
}

/** The reader cannot scroll the page behind a sheet, but the sheet does whenever its height changes. */
function notePageScroll(): void {
  if (!$sheet.get()) noteScroll();
}

/**
 * Ignores clicks that hit the wrong element because the page scrolled or changed under the pointer.
 * Calling it again has no effect.
 */
export function ignoreAccidentalClicks(): void {
  document.addEventListener('scroll', notePageScroll, { passive: true });
  // A figure's own scroll events may come from a script, so listen for the reader's input instead.
  // The browser cancels the pointer when a touch starts to scroll.
  for (const type of ['wheel', 'pointercancel'])
    document.addEventListener(type, noteScroll, { capture: true, passive: true });
  document.addEventListener('pointerdown', notePointer, { capture: true });
  document.addEventListener('input', filterInput, { capture: true });
  document.addEventListener('mousedown', filterPress, { capture: true });
  document.addEventListener('click', filterClick, { capture: true });
}
