// The rows of a widget are, in order: status band, picture, note, settings and toolbar.
import type { ComponentChildren, Ref, VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { usePrintedCopy } from './use-printed-copy.ts';

interface FigureFrameProps {
  readonly id: string;
  /** The accessible name. */
  readonly name: string;
  readonly class?: string;
  /** True while a run is paused, which also holds the diagram's traffic. */
  readonly isPaused?: boolean;
  readonly rootRef?: Ref<HTMLElement>;
  readonly children: ComponentChildren;
}

/**
 * The root element of a widget. Its controls are disabled until it has hydrated. It is not a landmark,
 * because an article can have several widgets of the same name.
 */
export function FigureFrame(props: FigureFrameProps): VNode {
  const { id, name, rootRef = null, children } = props;
  const [ready, setReady] = useState(false);
  useEffect(() => setReady(true), []);
  usePrintedCopy(id);
  return (
    <section
      ref={rootRef}
      role="group"
      class={`figure-frame ${props.class ?? ''}`.trim()}
      data-widget={id}
      data-held={props.isPaused || undefined}
      data-ready={String(ready)}
      aria-label={name}
    >
      <fieldset role="none" disabled={!ready}>
        {children}
      </fieldset>
    </section>
  );
}

interface FigureNoteProps {
  /** True if screen readers announce each change, in place of the status band. */
  readonly isAnnounced?: boolean;
  readonly children: ComponentChildren;
}

/** The row for narration or a question. It takes the focus when an answer button disappears. */
export function FigureNote({ isAnnounced, children }: FigureNoteProps): VNode {
  return (
    <div class="figure-note" role={isAnnounced ? 'status' : undefined} tabIndex={-1}>
      {children}
    </div>
  );
}

/** The row for segmented controls, sliders and lists. */
export function SettingsRow({ children }: { readonly children: ComponentChildren }): VNode {
  return <div class="figure-settings">{children}</div>;
}
