import type { ComponentChildren, VNode } from 'preact';
import type { ConnectionView } from '#presentation';
import { Part } from '../Part.tsx';

interface WireProps extends ConnectionView {
  /** The line of the switch that a network cable comes from. */
  readonly line?: number | undefined;
  /** The traffic on the wire. */
  readonly children?: ComponentChildren;
}

/** Draws a vertical network cable or storage path, with a cross if it is disconnected. */
export function Wire({ id, name, state, line, children }: WireProps): VNode {
  const status = state === 'cut' ? 'disconnected' : 'connected';
  return (
    <Part id={id} class="wire-part" name={`${name}, ${status}`} data-state={state} data-line={line}>
      {children}
    </Part>
  );
}
