/** Lists the nodes whose storage path reaches neither the top of the array nor a cable to a lock. */
export function loosePathsOf(root: Element): string[] {
  const array = root.querySelector('.shared-array');
  if (!array) return [];
  const lengthOf = (element: Element, side: 'height' | 'bottom'): number =>
    Number.parseFloat(getComputedStyle(element, '::before')[side]);
  const top = array.getBoundingClientRect().top - lengthOf(array, 'height');
  return [...root.querySelectorAll<HTMLElement>('.shared-paths > *')].flatMap((paths) => {
    const { side } = paths.dataset;
    const isShort = [...paths.children].some(
      (wire) => wire.getBoundingClientRect().bottom - lengthOf(wire, 'bottom') < top - 1,
    );
    return isShort && !array.querySelector(`.lock-cable[data-side="${side}"]`)
      ? `the storage path in column ${side} ends above the array`
      : [];
  });
}
