import { createContext, type ComponentChildren, type DOMAttributes, type VNode } from 'preact';
import { useContext } from 'preact/hooks';
import { ResponsiveLabel, type LabelProps } from '../../controls/ResponsiveLabel.tsx';

/**
 * A `live` diagram has buttons and traffic, and an `animated` one has only traffic. A `still` one
 * has neither, and a `compact` one also omits detail.
 */
export type DiagramMode = 'live' | 'animated' | 'still' | 'compact';

export const DiagramModeContext = createContext<DiagramMode>('still');

interface PartProps {
  /** The ID that actions use for this part, such as `NODE1` or `E`. */
  readonly id: string;
  readonly class: string;
  /** The accessible name of a part that has no visible label. */
  readonly name?: string;
  /** The event handlers of the button in a live diagram. */
  readonly handlers?: DOMAttributes<HTMLButtonElement>;
  readonly children?: ComponentChildren;
  readonly [data: `data-${string}`]: string | number | boolean | undefined;
}

/** A part that can fail. In a live diagram, it is a button that the arrow keys reach. */
export function Part({ id, name, handlers, ...attributes }: PartProps): VNode {
  return useContext(DiagramModeContext) === 'live' ? (
    <button
      type="button"
      tabIndex={-1}
      data-part={id}
      aria-label={name}
      {...handlers}
      {...attributes}
    />
  ) : (
    <span data-part={id} {...attributes} />
  );
}

/** A label with a shorter form, which a compact diagram always uses. */
export function Label(props: LabelProps): VNode {
  return useContext(DiagramModeContext) === 'compact' ? (
    <>{props.short}</>
  ) : (
    <ResponsiveLabel {...props} />
  );
}
