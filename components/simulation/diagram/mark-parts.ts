import type { DiagramParts } from '#presentation';

/** The part of the DOM's interface that the build's HTML parser also has. */
interface MarkableElement {
  getAttribute(name: string): string | null | undefined;
  hasAttribute(name: string): boolean;
  setAttribute(name: string, value: string): unknown;
  removeAttribute(name: string): unknown;
}

/** These elements act on a component that is drawn elsewhere, and so have its ID. */
const CONTROLS: readonly string[] = ['power plug', 'backup'];

/**
 * Sets an attribute on the given parts of a diagram, and removes it from the others. CSS cannot
 * compare a part's name with a list. Returns true if the diagram has any of the parts.
 */
export function markParts(
  diagram: { querySelectorAll(selector: string): Iterable<MarkableElement> },
  attribute: 'data-focused' | 'data-pointed',
  parts: DiagramParts,
): boolean {
  let hasAny = false;
  for (const element of diagram.querySelectorAll(`[data-part], [data-term], [${attribute}]`)) {
    const term = element.getAttribute('data-term') ?? '';
    const id = CONTROLS.includes(term) ? '' : (element.getAttribute('data-part') ?? '');
    const isMarked = parts.includes(term) || parts.includes(id);
    hasAny ||= isMarked;
    if (isMarked === element.hasAttribute(attribute)) continue;
    if (isMarked) element.setAttribute(attribute, '');
    else element.removeAttribute(attribute);
  }
  return hasAny;
}
