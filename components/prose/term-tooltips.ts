import { adoptStyles } from '../adopt-styles.ts';
import styles from './term-tooltips.css?inline';

/** These delays avoid flicker when the pointer crosses a term or moves onto the tooltip. */
const SHOW_DELAY_MS = 150;
const HIDE_DELAY_MS = 300;
const GAP = 4;
const MARGIN = 16;

/** Positions the tooltip above the term's first line, or below the term if it does not fit. */
function positionTooltip(tip: HTMLElement, term: HTMLElement): void {
  tip.style.left = '0';
  const lines = term.getClientRects();
  const [first, last] = [lines[0], lines[lines.length - 1]];
  if (!first || !last) return;
  // Beside a figure, the definition must not cover the part that the term points to.
  const column = term.closest('.scene-text')?.getBoundingClientRect().right ?? Infinity;
  const maxLeft = Math.min(column, document.documentElement.clientWidth - MARGIN) - tip.offsetWidth;
  const above = first.top - tip.offsetHeight - GAP;
  tip.style.left = `${scrollX + Math.max(MARGIN, Math.min(first.left, maxLeft))}px`;
  tip.style.top = `${scrollY + (above < 0 ? last.bottom + GAP : above)}px`;
}

type DefinitionsBySlug = Readonly<Record<string, string>>;

/** The page's single tooltip, attached to one term at a time. */
class Tooltip {
  readonly element = document.createElement('span');
  #term: HTMLAnchorElement | undefined;
  #showResult = Promise.resolve(true);
  #definitions: Promise<DefinitionsBySlug> | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor() {
    adoptStyles(styles);
    this.element.id = 'tip';
    this.element.className = 'tip';
    this.element.setAttribute('role', 'tooltip');
    this.element.hidden = true;
  }

  /** Fetches all definitions from a file next to the glossary page. */
  load(term: HTMLAnchorElement): Promise<DefinitionsBySlug> {
    this.#definitions ??= fetch(new URL('tips.json', term.href))
      .then((response): Promise<DefinitionsBySlug> => response.json())
      .catch(() => {
        // Clear the cached request so that a later call retries.
        this.#definitions = undefined;
        return {};
      });
    return this.#definitions;
  }

  isShownFor(term: Element | null): boolean {
    return this.#term === term;
  }

  contains(target: EventTarget | null): boolean {
    if (!(target instanceof Node)) return false;
    return this.element.contains(target) || this.#term?.contains(target) === true;
  }

  hide(): void {
    this.cancelTimer();
    this.#term?.removeAttribute('aria-describedby');
    this.#term = undefined;
    this.element.hidden = true;
  }

  /** Shows a term's tooltip. Resolves to false if the term's definition is unavailable. */
  show(term: HTMLAnchorElement): Promise<boolean> {
    this.cancelTimer();
    if (this.#term !== term) {
      this.hide();
      this.#term = term;
      this.#showResult = this.#fill(term);
    }
    return this.#showResult;
  }

  async #fill(term: HTMLAnchorElement): Promise<boolean> {
    const text = (await this.load(term))[term.hash.slice(1)];
    if (this.#term !== term) return true;
    if (text === undefined) {
      this.hide();
      return false;
    }
    this.element.textContent = text;
    this.element.hidden = false;
    term.setAttribute('aria-describedby', this.element.id);
    positionTooltip(this.element, term);
    return true;
  }

  showSoon(term: HTMLAnchorElement): void {
    this.cancelTimer();
    const wait = this.#term ? 0 : SHOW_DELAY_MS;
    this.#timer = setTimeout(() => void this.show(term), wait);
  }

  /** Hides the tooltip after a delay, unless its term has focus. */
  hideSoon(): void {
    this.cancelTimer();
    if (this.#term === document.activeElement) return;
    this.#timer = setTimeout(() => this.hide(), HIDE_DELAY_MS);
  }

  /** Cancels any scheduled show or hide. */
  cancelTimer(): void {
    clearTimeout(this.#timer);
  }
}

/** Shows the tooltip, or follows the term's link if no definition is available. */
async function showOrFollow(term: HTMLAnchorElement, tip: Tooltip): Promise<void> {
  if (!(await tip.show(term))) location.href = term.href;
}

function attachTooltipListeners(term: HTMLAnchorElement, tip: Tooltip): void {
  let isFirstTap = false;
  term.addEventListener('pointerenter', ({ pointerType }) => {
    if (pointerType !== 'touch') tip.showSoon(term);
  });
  term.addEventListener('pointerleave', () => tip.hideSoon());
  term.addEventListener('pointerdown', ({ pointerType }) => {
    isFirstTap = pointerType === 'touch' && !tip.isShownFor(term);
  });
  term.addEventListener('focus', () => void tip.show(term));
  term.addEventListener('blur', () => tip.hide());
  term.addEventListener('click', (event) => {
    if (!isFirstTap) return;
    isFirstTap = false;
    event.preventDefault();
    void showOrFollow(term, tip);
  });
}

/** Lets the lazy loader show the tooltip that the reader asked for while this module was loading. */
export interface TermTooltips {
  /** Shows the tooltip if the term is still hovered or focused. */
  readonly showIfHoveredOrFocused: (term: HTMLAnchorElement) => void;
  /** Shows the tooltip of a term that was tapped. */
  readonly show: (term: HTMLAnchorElement) => void;
}

/**
 * Adds tooltips to all glossary terms. A tooltip opens on hover, on focus or on the first tap (a
 * second tap follows the link), and Escape closes it. Definitions load on first use or first
 * keyboard focus. If they fail to load, the terms remain ordinary links.
 */
export function initTermTooltips(): TermTooltips {
  const terms = document.querySelectorAll<HTMLAnchorElement>('.term');
  const [first] = terms;
  const tip = new Tooltip();
  document.querySelector('main')?.append(tip.element);
  for (const term of terms) attachTooltipListeners(term, tip);
  tip.element.addEventListener('pointerenter', () => tip.cancelTimer());
  tip.element.addEventListener('pointerleave', () => tip.hideSoon());
  if (first) document.addEventListener('focusin', () => void tip.load(first), { once: true });
  document.addEventListener('pointerdown', ({ target }) => {
    if (!tip.contains(target)) tip.hide();
  });
  document.addEventListener('keydown', ({ key }) => {
    if (key === 'Escape') tip.hide();
  });
  return {
    showIfHoveredOrFocused(term) {
      if (document.activeElement === term) void tip.show(term);
      else if (term.matches(':hover')) tip.showSoon(term);
      else if (first) void tip.load(first);
    },
    show: (term) => void showOrFollow(term, tip),
  };
}
