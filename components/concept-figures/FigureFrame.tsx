import type { ComponentChildren, VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { DisplayStatus } from '#presentation';
import { StatusBand } from '../widget-controls/StatusBand.tsx';

interface FigureFrameProps {
  readonly id: string;
  /** The accessible name. */
  readonly name: string;
  readonly tone: DisplayStatus;
  readonly headline: string;
  /** The number at the end of the status line. */
  readonly total?: { readonly label: string; readonly value: string };
  readonly children: ComponentChildren;
}

/** The border and status line of a concept figure. Its controls are disabled until it has hydrated. */
export function FigureFrame({
  id,
  name,
  tone,
  headline,
  total,
  children,
}: FigureFrameProps): VNode {
  const [ready, setReady] = useState(false);
  useEffect(() => setReady(true), []);
  return (
    <section class="concept" data-widget={id} data-ready={String(ready)} aria-label={name}>
      <StatusBand
        {...{ tone, headline }}
        costs={total ? [{ name: 'outage', ...total }] : []}
        isAnnounced
      />
      <fieldset role="none" disabled={!ready}>
        {children}
      </fieldset>
    </section>
  );
}
