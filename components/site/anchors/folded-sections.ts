import { breakpoints } from '#styles/breakpoints.ts';
import { followFragment, replaceUrlFragment, urlFragment } from '../../browser/url-fragment.ts';

const detailsMatching = (selector: string): NodeListOf<HTMLDetailsElement> =>
  document.querySelectorAll(selector);

/** A browser opens a section for a link to its contents at best, and never for one to its heading. */
function openTarget(): void {
  // This can run before the browser sets `:target`.
  const target =
    document.getElementById(urlFragment().slice(1)) ?? document.querySelector(':target');
  const details = target?.closest('details');
  if (!details || details.open) return;
  details.open = true;
  target?.scrollIntoView();
}

function handleClick({ target }: MouseEvent): void {
  if (!(target instanceof Element)) return;
  // A link to the current fragment causes no `hashchange` event.
  if (target.closest('a')?.href === location.href) openTarget();
  // The URL names the section that the reader opens, so that it can be shared and survives a reload.
  const heading = target.closest('.fold:not([open]) > summary')?.querySelector('[id]');
  if (heading) replaceUrlFragment(`#${heading.id}`);
}

/** The print styles can show a closed section only in browsers that have `::details-content`. */
function openWhilePrinting(): void {
  for (const details of detailsMatching('.fold:not([open])')) {
    details.open = true;
    addEventListener('afterprint', () => details.removeAttribute('open'), { once: true });
  }
}

/** Opens a folded section for a link or for printing. On a phone, an author's own sections start folded too. */
export function connectFoldedSections(): void {
  if (matchMedia(breakpoints['below-small-tablet']).matches)
    for (const details of detailsMatching('.prose > details:not(.fold)')) details.open = false;
  followFragment(openTarget);
  document.addEventListener('click', handleClick);
  addEventListener('beforeprint', openWhilePrinting);
}
