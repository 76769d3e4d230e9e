/**
 * Returns a function that moves page elements into a container in a given order. Elements that are
 * no longer listed return to their original position, so nothing is duplicated.
 */
export function createElementReorderer(container: Element): (elements: readonly Element[]) => void {
  const placeholders = new Map<Element, Comment>();
  return (elements) => {
    for (const [element, placeholder] of placeholders) {
      if (elements.includes(element)) continue;
      placeholder.replaceWith(element);
      placeholders.delete(element);
    }
    for (const element of elements) {
      if (placeholders.has(element)) continue;
      const placeholder = document.createComment('');
      element.replaceWith(placeholder);
      placeholders.set(element, placeholder);
    }
    // Moving an element would make it lose the keyboard focus, so elements already in position are
    // skipped.
    elements.forEach((element, index) => {
      if (container.children[index] !== element)
        container.insertBefore(element, container.children[index] ?? null);
    });
  };
}
