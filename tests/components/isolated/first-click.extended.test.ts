// The click guard keeps its state for the life of a page, so this test needs a file of its own.
import { expect, test, vi } from 'vitest';
import { ignoreAccidentalClicks } from '#components/article/accidental-clicks.ts';
import { isScrollingAutomatically, scrollToPlayer } from '#components/article/scroll-to-player.ts';

test('while the page scrolls to a figure, only a repeated click is ignored', () => {
  vi.spyOn(performance, 'now').mockReturnValue(0);
  ignoreAccidentalClicks();
  const figure = document.body.appendChild(document.createElement('figure'));
  figure.getBoundingClientRect = () => new DOMRect(0, 5_000, 400, 300);
  scrollToPlayer(figure);
  expect(isScrollingAutomatically()).toBe(true);
  const clickAt = (clientX: number, detail = 1) =>
    figure.dispatchEvent(
      new MouseEvent('click', { bubbles: true, cancelable: true, detail, clientX }),
    );
  expect(clickAt(100, 2)).toBe(false);
  expect(clickAt(100)).toBe(true);
  expect(clickAt(110)).toBe(false);
  expect(clickAt(300)).toBe(true);
});
