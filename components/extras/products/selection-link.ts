import { followFormInUrl, replaceFormInUrl } from '../../browser/form-in-url.ts';

const FRAGMENT_PREFIX = '#compare=';

/** Returns the URL fragment that selects products, such as `#compare=etcd,patroni`. */
export function productSelectionUrlFragment(slugs: readonly string[]): string {
  return slugs.length === 0 ? '' : FRAGMENT_PREFIX + slugs.map(encodeURIComponent).join(',');
}

/** Selects the products that the URL names, and updates the URL when the selection changes. */
export function syncProductSelectionWithUrl(picker: HTMLFormElement): void {
  const boxes = [...picker.querySelectorAll('input')];
  const toFragment = (): string =>
    productSelectionUrlFragment(boxes.filter(({ checked }) => checked).map(({ value }) => value));
  const restore = (fragment: string, section: HTMLElement | null): void => {
    const slugs = new URLSearchParams(fragment.slice(1)).get('compare')?.split(',') ?? [];
    for (const box of boxes) box.checked = slugs.includes(box.value);
    if (!section) picker.scrollIntoView();
  };

  picker.addEventListener('change', () => replaceFormInUrl(toFragment()));
  picker.addEventListener('reset', () => replaceFormInUrl(''));
  followFormInUrl({ prefix: FRAGMENT_PREFIX, toFragment, restore });
}
