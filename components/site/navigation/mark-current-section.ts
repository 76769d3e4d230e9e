import { middleOfTextArea, trackAbove } from '../../article/pinned/pinned-elements.ts';

/** A section is being read once its heading is above this fraction of the window's height. */
const READING_LINE = 1 / 3;

/** Returns the first heading in the top part of the window, or else the last one above it. */
function currentHeading(headings: readonly HTMLElement[]): HTMLElement | undefined {
  const pinnedLine = middleOfTextArea();
  const usualLine = innerHeight * READING_LINE;
  const started = headings.filter((heading) => {
    const line = trackAbove(heading) ? pinnedLine : usualLine;
    // A heading in a closed section still has a position.
    return heading.checkVisibility() && heading.getBoundingClientRect().top < line;
  });
  return started.find((heading) => heading.getBoundingClientRect().top >= 0) ?? started.at(-1);
}

/** Scrolls each list that is too tall for its place to its current entry. */
function showCurrentEntries(): void {
  for (const list of document.querySelectorAll('.contents-list, .contents')) {
    // On a phone, the menu scrolls as a whole, and only to the current section.
    const current = list.matches('nav') ? '[aria-current]' : '.outline [aria-current]';
    const entry = list.querySelector<HTMLElement>(current);
    if (entry && list.scrollHeight > list.clientHeight)
      list.scrollTop = entry.offsetTop - list.clientHeight / 2;
  }
}

const idOf = (link: Element): string => link.getAttribute('href')?.slice(1) ?? '';

/** Marks the current section in every copy of the outline, and closes the menu on selection. */
export function markCurrentSection(menu: HTMLElement): void {
  const links = [...document.querySelectorAll('.outline a, a[data-section]')];
  const headings = [...new Set(links.map(idOf))].flatMap((id) => document.getElementById(id) ?? []);
  let current: HTMLElement | undefined;
  const update = (): void => {
    const heading = currentHeading(headings);
    if (heading === current) return;
    current = heading;
    for (const link of links) link.ariaCurrent = idOf(link) === heading?.id ? 'location' : null;
    showCurrentEntries();
  };
  document.addEventListener('scroll', update, { passive: true });
  menu.addEventListener('toggle', showCurrentEntries);
  for (const link of menu.querySelectorAll('a[href^="#"]'))
    link.addEventListener('click', () => menu.hidePopover());
  // Measuring would force a layout during start-up. An observer reports after the browser's own.
  const firstLayout = new ResizeObserver(() => {
    firstLayout.disconnect();
    if (scrollY > 0) update();
    showCurrentEntries();
  });
  firstLayout.observe(document.documentElement);
}
