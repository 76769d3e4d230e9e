// Finds the lines that an element draws: borders, thin boxes and SVG strokes.

/** A filled box up to this wide or high is a line, in pixels. */
const THICKEST_LINE_PX = 4;
/** The distance between the points at which a stroke is tested, in its own units. */
const STROKE_STEP = 2;

const isPainted = (colour: string): boolean => !/^none$|^rgba\(.*, 0\)$|\/ 0\)$/.test(colour);

function linesOfBox({ x, y, width, height }: DOMRect, style: CSSStyleDeclaration): DOMRect[] {
  const isFilled = isPainted(style.backgroundColor) || isPainted(style.backgroundImage);
  if (isFilled && Math.min(width, height) <= THICKEST_LINE_PX)
    return [new DOMRect(x, y, width, height)];
  const [top = 0, right = 0, bottom = 0, left = 0] = ['top', 'right', 'bottom', 'left'].map(
    (side) =>
      isPainted(style.getPropertyValue(`border-${side}-color`))
        ? Number.parseFloat(style.getPropertyValue(`border-${side}-width`))
        : 0,
  );
  return [
    new DOMRect(x, y, width, top),
    new DOMRect(x + width - right, y, right, height),
    new DOMRect(x, y + height - bottom, width, bottom),
    new DOMRect(x, y, left, height),
  ];
}

/** The browser does not measure a pseudo-element, so this works out the box of a positioned one. */
function boxOfPseudoElement(owner: HTMLElement, style: CSSStyleDeclaration): DOMRect | undefined {
  const { content, display, position, rotate, transform, opacity } = style;
  if (content === 'none' || display === 'none' || position !== 'absolute' || opacity === '0')
    return undefined;
  const block = getComputedStyle(owner).position === 'static' ? owner.offsetParent : owner;
  if (!(block instanceof HTMLElement) || rotate !== 'none' || transform !== 'none')
    return undefined;
  const [width, height] = [Number.parseFloat(style.width), Number.parseFloat(style.height)];
  const [across = '0', down = '0'] = style.translate.split(' ');
  const shift = (length: string, whole: number): number =>
    (Number.parseFloat(length) || 0) * (length.endsWith('%') ? whole / 100 : 1);
  const origin = block.getBoundingClientRect();
  // A pinned figure is scaled down.
  const scale = origin.width / block.offsetWidth || 1;
  const left = Number.parseFloat(style.left) + Number.parseFloat(style.marginLeft);
  const top = Number.parseFloat(style.top) + Number.parseFloat(style.marginTop);
  return new DOMRect(
    origin.x + scale * (block.clientLeft + left + shift(across, width)),
    origin.y + scale * (block.clientTop + top + shift(down, height)),
    scale * width,
    scale * height,
  );
}

function pointsOfStroke(shape: SVGGeometryElement): DOMRect[] {
  const toScreen = shape.getScreenCTM();
  if (!toScreen || !isPainted(getComputedStyle(shape).stroke)) return [];
  return Array.from({ length: shape.getTotalLength() / STROKE_STEP }, (_, index) => {
    const { x, y } = shape.getPointAtLength(index * STROKE_STEP).matrixTransform(toScreen);
    return new DOMRect(x - 0.5, y - 0.5, 1, 1);
  });
}

/** Returns the areas of the window that an element's lines cover. A stroke is a row of points. */
export function linesOf(element: Element, isNearLabel: (box: DOMRect) => boolean): DOMRect[] {
  const box = element.getBoundingClientRect();
  if (element instanceof SVGGeometryElement) return isNearLabel(box) ? pointsOfStroke(element) : [];
  if (!(element instanceof HTMLElement)) return [];
  const style = getComputedStyle(element);
  const isUpright = style.rotate === 'none' && style.display !== 'inline';
  const lines = isUpright && isNearLabel(box) ? linesOfBox(box, style) : [];
  for (const name of ['::before', '::after']) {
    const pseudoStyle = getComputedStyle(element, name);
    const pseudoBox = boxOfPseudoElement(element, pseudoStyle);
    if (pseudoBox) lines.push(...linesOfBox(pseudoBox, pseudoStyle));
  }
  return lines.filter(({ width, height }) => width > 0 && height > 0);
}
