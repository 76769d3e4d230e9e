// Shows the author of a page the mistakes in its elements.

/** Shows a message in place, or removes it. */
export function showProblem(element: HTMLElement, problem: string | undefined): void {
  const box = element.shadowRoot?.querySelector('.problem');
  const text = problem ? `<${element.localName}>: ${problem}` : '';
  if (box && box.textContent !== text) box.textContent = text;
  element.toggleAttribute('problem', text !== '');
}

/** The attributes that the elements set themselves, and the global ones that have no property. */
const OTHER_ATTRIBUTES = /^(?:problem|playing|ready|service|owner|phase|class|item.*)$/;

/** Reports a plain word that is neither one of `known` nor a global attribute. */
export function attributeProblemOf(element: Element, known: readonly string[]): string | undefined {
  const globals = [Element, HTMLElement].flatMap(({ prototype }) => Object.keys(prototype));
  const valid = [...known, ...globals].map((name) => name.toLowerCase());
  const unknown = element
    .getAttributeNames()
    .find((name) => /^[a-z]+$/.test(name) && !valid.includes(name) && !OTHER_ATTRIBUTES.test(name));
  return unknown && `there is no attribute "${unknown}"; use one of these: ${known.join(', ')}`;
}
