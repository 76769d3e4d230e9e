import type { Locator } from '@playwright/test';
import { screenReaderTestIn, type ScreenReaderTest } from './screen-reader-text.ts';

/**
 * Lists the labels in the window that are cut off, or that another part of their figure paints over.
 * Moving objects may pass over them.
 */
export function hiddenLabelsOf(root: Element, isForScreenReaders: ScreenReaderTest): string[] {
  // Hit testing follows the paint order and the clipping, but only finds elements that take clicks.
  const rule =
    '[data-hit-test] { *, ::before, ::after { pointer-events: visiblepainted !important } }';
  // The rule stays in the page, because each change of the style sheets restyles all of it.
  if (!document.documentElement.hasAttribute('data-has-hit-test')) {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(rule);
    document.adoptedStyleSheets.push(sheet);
    document.documentElement.toggleAttribute('data-has-hit-test');
  }
  const figure = root.closest('figure') ?? root;
  const hadAttribute = figure.hasAttribute('data-hit-test');
  figure.toggleAttribute('data-hit-test', true);

  const isOpaque = ({ backgroundColor, opacity }: CSSStyleDeclaration): boolean =>
    !/^rgba|\//.test(backgroundColor) && opacity === '1';
  const contains = (element: Element, x: number, y: number): boolean => {
    const { left, right, top, bottom } = element.getBoundingClientRect();
    return x >= left && x <= right && y >= top && y <= bottom;
  };
  const paintsAt = (element: Element, x: number, y: number): boolean => {
    if (!element.checkVisibility({ opacityProperty: true })) return false;
    if (element instanceof SVGGeometryElement) {
      const { fill, stroke } = getComputedStyle(element);
      return !/^rgba|\//.test(element instanceof SVGLineElement ? stroke : fill);
    }
    if (contains(element, x, y)) return isOpaque(getComputedStyle(element));
    // A pseudo-element was hit, but the browser does not say which.
    const parts = ['::before', '::after']
      .map((part) => getComputedStyle(element, part))
      .filter(({ content }) => content !== 'none');
    return parts.length > 0 && parts.every(isOpaque);
  };
  const isScrolledAway = (element: Element | null, x: number, y: number): boolean =>
    element !== null &&
    figure.contains(element) &&
    ((/auto|scroll/.test(getComputedStyle(element).overflowY) && !contains(element, x, y)) ||
      isScrolledAway(element.parentElement, x, y));

  const problemAt = (label: Element, x: number, y: number): string | undefined => {
    // Finding only the topmost element is much faster than listing them all.
    if (document.elementFromPoint(x, y) === label) return undefined;
    const stack = document.elementsFromPoint(x, y);
    if (stack.length === 0 || isScrolledAway(label, x, y)) return undefined;
    if (!stack.includes(label)) return 'is cut off';
    const cover = stack
      .slice(0, stack.indexOf(label))
      .filter((element) => figure.contains(element) && !element.closest('.mover'))
      // A part stretches a transparent button over its own label.
      .filter((element) => !element.contains(label))
      .find((element) => paintsAt(element, x, y));
    return cover && `is under .${cover.closest('[class]')?.classList[0]}`;
  };

  const problems = new Set<string>();
  const range = new Range();
  const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const { textContent, parentElement: label } = texts.currentNode;
    const text = textContent?.trim();
    const isShown = label?.checkVisibility({ visibilityProperty: true, opacityProperty: true });
    if (!text || !label || !isShown || label.closest('.mover') || isForScreenReaders(label))
      continue;
    range.selectNodeContents(texts.currentNode);
    for (const { left, right, top, width, height } of range.getClientRects())
      for (let x = left + 3; width > 0 && x <= right - 3; x += Math.max(1, (width - 6) / 4))
        // A line box is taller than its letters.
        for (const y of [top + 0.35 * height, top + 0.7 * height]) {
          const problem = problemAt(label, x, y);
          if (problem) problems.add(`"${text}" ${problem}`);
        }
  }
  figure.toggleAttribute('data-hit-test', hadAttribute);
  return [...problems];
}

export const findHiddenLabels = async (diagram: Locator): Promise<readonly string[]> =>
  diagram.evaluate(hiddenLabelsOf, await screenReaderTestIn(diagram.page()));
