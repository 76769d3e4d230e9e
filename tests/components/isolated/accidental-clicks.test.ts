// Tests which clicks are ignored when a different control has moved under the pointer.
import { beforeEach, expect, test, vi } from 'vitest';
import { ignoreAccidentalClicks } from '#components/article/accidental-clicks.ts';
import { $sheet } from '#components/article/single-column/sheet.ts';

let now = 0;

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['requestAnimationFrame'] });
  ignoreAccidentalClicks();
  sendToNewButton('click', 10_000);
});

/** Sends a mouse event to a new button, `offset` pixels from one spot. Returns true if it is accepted. */
function sendToNewButton(type: string, delay: number, detail = 1, label = '', offset = 0): boolean {
  const event = new MouseEvent(type, {
    bubbles: true,
    cancelable: true,
    clientX: 50 + offset,
    clientY: 50,
    detail,
  });
  now += delay;
  Object.defineProperty(event, 'timeStamp', { value: now });
  const button = Object.assign(document.createElement('button'), { textContent: label });
  return document.body.appendChild(button).dispatchEvent(event);
}

function scrollAsReader(): void {
  vi.advanceTimersToNextFrame();
  document.dispatchEvent(new Event('scroll'));
}

test('a click on the same spot is accepted after the reader has scrolled', () => {
  scrollAsReader();
  expect(sendToNewButton('click', 700)).toBe(true);
});

test.each([
  ['wheel', true],
  ['pointercancel', true],
  ['scroll', false],
])('after a %s event in a figure, a click on the same spot is accepted: %s', (type, isAccepted) => {
  vi.advanceTimersToNextFrame();
  document.body.appendChild(document.createElement('figure')).dispatchEvent(new Event(type));
  expect(sendToNewButton('click', 700)).toBe(isAccepted);
});

test('a click on the same spot is ignored if the previous click scrolled the page', () => {
  document.dispatchEvent(new Event('scroll'));
  expect(sendToNewButton('click', 700)).toBe(false);
});

test('a repeated tap is ignored if the sheet that it opened scrolls the page in a later frame', () => {
  $sheet.set(document.body);
  vi.advanceTimersToNextFrame();
  document.dispatchEvent(new Event('scroll'));
  $sheet.set(null);
  expect(sendToNewButton('click', 1_000)).toBe(false);
});

test('the second half of a double click is ignored, even after a scroll', () => {
  scrollAsReader();
  expect(sendToNewButton('mousedown', 100, 2)).toBe(false);
  expect(sendToNewButton('click', 50, 2)).toBe(false);
});

test.each([
  ['touch', 200, 35, false],
  ['touch', 200, 60, true],
  ['touch', 700, 35, true],
  ['mouse', 200, 35, true],
])(
  'a %s press on another button after %i ms and %i px away is accepted: %s',
  (pointerType, delay, offset, isAccepted) => {
    document.body.dispatchEvent(new PointerEvent('pointerdown', { pointerType }));
    expect(sendToNewButton('click', delay, 1, '', offset)).toBe(isAccepted);
  },
);

test('an ignored click does not reach other listeners on the document', () => {
  const listener = vi.fn<() => void>();
  document.addEventListener('click', listener, { capture: true });
  sendToNewButton('click', 100);
  document.removeEventListener('click', listener, { capture: true });
  expect(listener).not.toHaveBeenCalled();
});

test.each([
  [100, 0],
  [700, 1],
])('a touch on the same spot after %i ms causes %i inputs on a slider', (delay, inputs) => {
  const listener = vi.fn<() => void>();
  document.body.addEventListener('input', listener);
  sendToNewButton('pointerdown', delay);
  sendToNewButton('input', 0);
  document.body.removeEventListener('input', listener);
  expect(listener).toHaveBeenCalledTimes(inputs);
});

test.each([
  ['Next', 'Next', 700, true],
  ['Next', 'Next', 200, false],
  ['Next', 'Go live', 700, false],
  ['', '', 700, false],
])(
  'if %j is replaced by %j, a click after %i ms is accepted: %s',
  (first, second, delay, isAccepted) => {
    sendToNewButton('click', 10_000, 1, first);
    document.body.replaceChildren();
    expect(sendToNewButton('click', delay, 1, second)).toBe(isAccepted);
  },
);

test('a click on another button with the same label is ignored', () => {
  sendToNewButton('click', 10_000, 1, 'Simulate');
  expect(sendToNewButton('click', 700, 1, 'Simulate')).toBe(false);
});

test.each([
  [200, false],
  [700, true],
])(
  'a click on an item that has replaced its menu’s button after %i ms is accepted: %s',
  (delay, isAccepted) => {
    sendToNewButton('click', 10_000);
    document.body.lastElementChild?.setAttribute('data-opens', 'actions');
    expect(sendToNewButton('click', delay)).toBe(isAccepted);
  },
);
