import type { TermTooltips } from './term-tooltips.ts';

/** Load failures are ignored, because terms still work as links. */
const ignoreError = (): void => undefined;

function targetTermOf({ target }: Event): HTMLAnchorElement | null {
  return target instanceof Element ? target.closest<HTMLAnchorElement>('a.term') : null;
}

/**
 * Loads the tooltip module when the reader first hovers over or touches a term, or moves the
 * keyboard focus, and then shows the requested tooltip.
 */
export function loadTooltipsOnDemand(): void {
  const listeners = new AbortController();
  let loading: Promise<TermTooltips> | undefined;
  let isTap = false;
  const load = (): Promise<TermTooltips> => {
    loading ??= import('./term-tooltips.ts').then(({ initTermTooltips }) => {
      listeners.abort();
      return initTermTooltips();
    });
    return loading;
  };
  const followLink = (term: HTMLAnchorElement) => (): void => {
    location.href = term.href;
  };
  const on = <Type extends keyof DocumentEventMap>(
    type: Type,
    listener: (event: DocumentEventMap[Type]) => void,
  ): void => document.addEventListener(type, listener, { signal: listeners.signal });
  on('pointerover', (event) => {
    const term = event.pointerType === 'touch' ? null : targetTermOf(event);
    if (term) load().then((tips) => tips.showIfHoveredOrFocused(term), ignoreError);
  });
  on('focusin', (event) => {
    const term = targetTermOf(event);
    load().then((tips) => term && tips.showIfHoveredOrFocused(term), ignoreError);
  });
  on('pointerdown', (event) => {
    isTap = event.pointerType === 'touch' && targetTermOf(event) !== null;
    if (isTap) load().catch(ignoreError);
  });
  on('click', (event) => {
    const term = targetTermOf(event);
    if (!isTap || !term) return;
    event.preventDefault();
    load().then((tips) => tips.show(term), followLink(term));
  });
}
