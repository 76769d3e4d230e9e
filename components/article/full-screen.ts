// Shows a figure over the whole screen in the single-column layout. The figure's own root element
// becomes a popover, so it is neither moved nor mounted again, and the page behind it stays in place.
import { atom } from 'nanostores';
import { headerHeightAbove, isSingleColumn } from './figure-elements.ts';

/** The root element of the figure that fills the screen. */
export const $fullScreen = atom<HTMLElement | null>(null);

interface Opening {
  /** The control that opened the figure. Closing returns to it, or to the figure if there is none. */
  origin: HTMLElement | undefined;
  /** True if the browser's history has an entry for the open figure. */
  hasHistoryEntry: boolean;
  /** Runs when the reader closes the figure without a history entry to go back from. */
  readonly onClose?: () => void;
}

let current: (Opening & { readonly undo: () => void }) | null = null;
let backButton: HTMLElement | undefined;

/** Makes everything outside an element inert. Returns the elements that it changed. */
function makeSurroundingsInert(element: Element): readonly Element[] {
  const { parentElement: parent } = element;
  if (!parent || element === document.body) return [];
  const siblings = [...parent.children].filter((one) => one !== element && !one.matches('[inert]'));
  for (const sibling of siblings) sibling.setAttribute('inert', '');
  return [...siblings, ...makeSurroundingsInert(parent)];
}

function setDialogAttributes(root: HTMLElement, isOpen: boolean): void {
  root.popover = isOpen ? 'manual' : null;
  root.role = isOpen ? 'dialog' : null;
  root.ariaModal = isOpen ? 'true' : null;
  // CSS could tell the two layouts apart with `:has()`, but each frame would restyle the whole figure.
  if (isOpen) root.dataset['fullScreen'] = root.querySelector('.playback') ? 'player' : 'figure';
  else delete root.dataset['fullScreen'];
  document.documentElement.style.overflow = isOpen ? 'hidden' : '';
}

/** Returns a function that puts a control's line back where it is now, or in view after a rotation. */
function rememberPlaceOf(origin: Element | undefined, figure: Element): () => void {
  // Hydration and playback replace controls, so the block around the control is tracked.
  const block = origin?.closest('figure, p, li, td, .guesses') ?? origin ?? figure;
  const { top } = block.getBoundingClientRect();
  const width = window.innerWidth;
  return () => {
    const fallback = block === figure ? headerHeightAbove(figure) : window.innerHeight / 3;
    const target = origin && width === window.innerWidth ? top : fallback;
    window.scrollBy(0, block.getBoundingClientRect().top - target);
  };
}

function show(root: HTMLElement, origin: Element | undefined): () => void {
  const figure = root.closest('figure') ?? root;
  const restorePlace = rememberPlaceOf(origin, figure);
  figure.style.height = `${figure.getBoundingClientRect().height}px`;
  const inertElements = makeSurroundingsInert(root);
  setDialogAttributes(root, true);
  root.showPopover();
  return () => {
    setDialogAttributes(root, false);
    for (const element of inertElements) element.removeAttribute('inert');
    figure.style.height = '';
    restorePlace();
    // After going back, the browser restores a scroll offset that a rotation may have outdated.
    requestAnimationFrame(restorePlace);
  };
}

/** Opens a figure. Calling it again for the open figure updates the control to return to. */
export function openFullScreen(root: HTMLElement, opening: Opening): void {
  if (current && $fullScreen.get() === root) {
    if (!current.origin?.isConnected) current.origin = opening.origin;
  } else {
    dismissFullScreen();
    if (opening.hasHistoryEntry) history.pushState(history.state, '');
    current = { ...opening, undo: show(root, opening.origin) };
    $fullScreen.set(root);
  }
  backButton ??= Object.assign(document.createElement('button'), { className: 'back-to-text' });
  backButton.ariaLabel = root.closest('.prose') ? 'Back to the text' : 'Back to the results';
  backButton.onclick = closeFullScreen;
  // Hydration removes the button from a figure that was opened before it.
  if (!root.contains(backButton)) root.append(backButton);
  root.tabIndex = -1;
  if (!root.contains(document.activeElement)) root.focus();
}

/** Puts the figure back in the page at once, without changing the browser's history. */
export function dismissFullScreen(): void {
  const root = $fullScreen.get();
  if (!current || !root) return;
  const { origin, undo } = current;
  current = null;
  backButton?.remove();
  undo();
  $fullScreen.set(null);
  for (const target of [root, origin]) target?.focus({ preventScroll: true });
}

function closeFullScreen(): void {
  if (current?.hasHistoryEntry) {
    // A second key press must not go back a second time.
    current.hasHistoryEntry = false;
    history.back();
    return;
  }
  current?.onClose?.();
  dismissFullScreen();
}

/** Closes the figure on Back, on Escape, and when the window becomes wide enough for the stage. */
export function connectFullScreen(): void {
  window.addEventListener('popstate', dismissFullScreen);
  window.addEventListener('resize', () => isSingleColumn() || closeFullScreen());
  // This runs before the listener of an open panel, which Escape closes first.
  const handleKey = ({ key, repeat }: KeyboardEvent): void => {
    if (key === 'Escape' && !repeat && !$fullScreen.get()?.querySelector(':popover-open'))
      closeFullScreen();
  };
  window.addEventListener('keydown', handleKey, { capture: true });
}
