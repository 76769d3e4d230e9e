// Checks that no cable, arrow, level line or edge runs through the letters of a label.
import type { ScreenReaderTest } from '../../support/screen-reader-text.ts';
import { linesOf } from './lines.ts';
import { all } from './page.ts';

interface Label {
  readonly text: string;
  readonly element: Element;
  readonly letters: DOMRect;
}

/** Hit testing follows the paint order and the clipping, but only finds elements that take clicks. */
const HIT_TEST = new CSSStyleSheet();
HIT_TEST.replaceSync(
  '[data-hit-test] { *, ::before, ::after { pointer-events: visiblepainted !important } }',
);

/** Moving objects may pass over anything. */
const isDrawn = (element: Element): boolean =>
  element.checkVisibility({ visibilityProperty: true, opacityProperty: true }) &&
  !element.closest('.mover');

function labelsOf(root: Element, isForScreenReaders: ScreenReaderTest): Label[] {
  const labels: Label[] = [];
  const range = new Range();
  const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const { textContent, parentElement: element } = texts.currentNode;
    const text = textContent?.trim() ?? '';
    // A symbol, such as the cross on a cut cable, belongs on its line.
    if (!/[\p{L}\d]/u.test(text) || !element || !isDrawn(element) || isForScreenReaders(element))
      continue;
    range.selectNodeContents(texts.currentNode);
    // A line box is larger than its letters.
    for (const { x, y, width, height } of range.getClientRects())
      if (width > 4) {
        const letters = new DOMRect(x + 2, y + 0.3 * height, width - 4, 0.45 * height);
        labels.push({ text, element, letters });
      }
  }
  return labels;
}

/** Returns the middle of the area that two boxes share. */
function crossingOf(one: DOMRect, other: DOMRect): DOMPoint | undefined {
  const [left, right] = [Math.max(one.left, other.left), Math.min(one.right, other.right)];
  const [top, bottom] = [Math.max(one.top, other.top), Math.min(one.bottom, other.bottom)];
  return left <= right && top <= bottom
    ? new DOMPoint((left + right) / 2, (top + bottom) / 2)
    : undefined;
}

function isOpaque(element: Element): boolean {
  const { backgroundColor, fill, paintOrder } = getComputedStyle(element);
  // A halo clears the space around the letters.
  if (element instanceof SVGTextContentElement) return paintOrder.startsWith('stroke');
  return !/^none|^rgba|\//.test(element instanceof SVGGeometryElement ? fill : backgroundColor);
}

/** True if both the line and the label are drawn at a point, with nothing opaque above the line. */
function showsThrough(line: Element, label: Element, { x, y }: DOMPoint): boolean {
  const stack = document.elementsFromPoint(x, y);
  const depth = stack.indexOf(line);
  return depth >= 0 && stack.includes(label) && !stack.slice(0, depth).some(isOpaque);
}

/** Lists the labels in the window that a line crosses. A label may hide a line with its own background. */
export function crossedLabelsOf(root: Element, isForScreenReaders: ScreenReaderTest): string[] {
  if (!document.adoptedStyleSheets.includes(HIT_TEST)) document.adoptedStyleSheets.push(HIT_TEST);
  (root.closest('figure') ?? root).toggleAttribute('data-hit-test', true);
  const labels = labelsOf(root, isForScreenReaders);
  const isNearLabel = (box: DOMRect): boolean =>
    labels.some(({ letters }) => crossingOf(box, letters));
  const problems = new Set<string>();
  for (const owner of all('*', root).filter(isDrawn))
    for (const line of linesOf(owner, isNearLabel))
      for (const { text, element, letters } of labels) {
        const point = crossingOf(line, letters);
        if (point && showsThrough(owner, element, point))
          problems.add(`a line of .${owner.closest('[class]')?.classList[0]} crosses "${text}"`);
      }
  return [...problems];
}
