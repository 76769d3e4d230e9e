import type { DiagramParts } from '#presentation';

/** The part of the DOM's interface that the build's HTML parser also has. */
interface Markable {
  querySelectorAll(selector: string): Iterable<Markable>;
  getAttribute(name: string): string | null | undefined;
  hasAttribute(name: string): boolean;
  setAttribute(name: string, value: string): unknown;
  removeAttribute(name: string): unknown;
}

export const NAMED_ELEMENTS = '[data-part], [data-term]';

/** These elements act on a component that is drawn elsewhere, and so have its ID. */
const CONTROLS: readonly string[] = ['power plug', 'backup'];

/** Returns the elements that draw the given parts, in the order of the parts. */
function elementsOf(diagram: Markable, parts: DiagramParts): readonly Markable[] {
  const elements = [...diagram.querySelectorAll(NAMED_ELEMENTS)];
  return parts.flatMap((part) =>
    elements.filter((element) => {
      const term = element.getAttribute('data-term') ?? '';
      return (
        term === part || (element.getAttribute('data-part') === part && !CONTROLS.includes(term))
      );
    }),
  );
}

function markOnly(diagram: Markable, attribute: string, elements: readonly Markable[]): void {
  for (const element of diagram.querySelectorAll(`[${attribute}]`))
    if (!elements.includes(element)) element.removeAttribute(attribute);
  for (const element of elements)
    if (!element.hasAttribute(attribute)) element.setAttribute(attribute, '');
}

/**
 * Marks the parts in focus, because CSS cannot compare a part's name with a list.
 * @param highlight the parts to highlight. Defaults to the first part in focus that is drawn.
 */
export function markParts(diagram: Markable, focus: DiagramParts, highlight?: DiagramParts): void {
  const focused = elementsOf(diagram, focus);
  if (focused.length > 0) diagram.setAttribute('data-focus', focus.join());
  else diagram.removeAttribute('data-focus');
  markOnly(diagram, 'data-focused', focused);
  markOnly(
    diagram,
    'data-highlighted',
    highlight ? elementsOf(diagram, highlight) : focused.slice(0, 1),
  );
}

/** Moves the highlighter to some parts. Returns a function that moves it back. */
export function pointAtParts(diagram: Markable, parts: DiagramParts): () => void {
  diagram.setAttribute('data-defining', '');
  markOnly(diagram, 'data-defined', elementsOf(diagram, parts));
  return () => {
    diagram.removeAttribute('data-defining');
    markOnly(diagram, 'data-defined', []);
  };
}
