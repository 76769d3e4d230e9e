import type { ComponentChildren, VNode } from 'preact';
import { $sheet } from '../../article/index.ts';
import { ToolPanel } from './ToolPanel.tsx';

/** Copies the parts of the figure that are not on display: its static version's link, caption and legend. */
function describeFigure(slot: HTMLElement | null): void {
  const figure = slot?.closest('figure');
  if (!slot || !figure) return;
  const copyOf = (selector: string): HTMLElement | undefined =>
    figure.querySelector(selector)?.cloneNode(true) as HTMLElement | undefined;
  const caption = copyOf(':scope > figcaption');
  const link = caption?.querySelector('.static-run-link');
  link?.setAttribute('class', 'tool static-version');
  const text = document.createElement('p');
  text.append(...(caption?.childNodes ?? []));
  const isCaptionShown = figure.querySelector(':scope > figcaption:not([inert])')?.clientHeight;
  const parts = [link, caption && !isCaptionShown && text, copyOf('.diagram-area .diagram-legend')];
  slot.replaceChildren(...parts.flatMap((part) => part || []));
}

interface MoreMenuProps {
  readonly ready: boolean;
  readonly reset?: (() => void) | undefined;
  /** Stops playback in a sheet, where the menu covers the panel. */
  readonly pause?: (() => void) | undefined;
  readonly children: (close: () => void) => ComponentChildren;
}

/** The tools that are not in a figure's row of controls, and the figure's description. */
export function MoreMenu({ ready, reset, pause, children }: MoreMenuProps): VNode {
  return (
    <ToolPanel id="more" name="More" isDisabled={!ready} onOpen={() => $sheet.get() && pause?.()}>
      {(close) => (
        <>
          {reset && (
            <button
              type="button"
              class="tool reset"
              onClick={() => {
                close();
                reset();
              }}
            >
              Reset
            </button>
          )}
          {children(close)}
          <div
            ref={describeFigure}
            class="figure-description"
            role="none"
            onClick={({ target }) => (target as Element).closest('a') && setTimeout(close)}
          />
        </>
      )}
    </ToolPanel>
  );
}
