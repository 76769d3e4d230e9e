import { createContext } from 'preact';
import type { ComponentChildren, VNode } from 'preact';
import { useContext } from 'preact/hooks';

/** A `live` diagram has buttons, a `still` one does not, and a `compact` one also omits detail. */
export type DiagramMode = 'live' | 'still' | 'compact';

export const DiagramModeContext = createContext<DiagramMode>('still');

interface PartProps {
  /** The ID that actions use for this part, such as `NODE1` or `E`. */
  readonly id: string;
  readonly class: string;
  /** The accessible name of a part that has no visible label. */
  readonly name?: string;
  readonly children?: ComponentChildren;
  readonly [data: `data-${string}`]: string | number | boolean | undefined;
}

/** A part that can fail. In a live diagram, it is a button that the arrow keys reach. */
export function Part({ id, name, ...attributes }: PartProps): VNode {
  return useContext(DiagramModeContext) === 'live' ? (
    <button type="button" tabIndex={-1} data-part={id} aria-label={name} {...attributes} />
  ) : (
    <span data-part={id} {...attributes} />
  );
}

interface LabelProps {
  readonly full: string;
  /** The text for a narrow diagram. Without it, a narrow diagram has no label. */
  readonly short?: string;
}

/** A label with a shorter form. CSS chooses the form, so the server needs no measurements. */
export function Label({ full, short = '' }: LabelProps): VNode {
  if (useContext(DiagramModeContext) === 'compact' || full === short) return <>{short}</>;
  return (
    <>
      <span class="if-wide">{full}</span>
      {short && <span class="if-narrow">{short}</span>}
    </>
  );
}
