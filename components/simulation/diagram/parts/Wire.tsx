import type { VNode } from 'preact';
import type { ConnectionView } from '#presentation';
import { Part } from './Part.tsx';

/** Draws a vertical network cable or storage path, with a cross if it is disconnected. */
export function Wire({ id, name, state }: ConnectionView): VNode {
  const status = state === 'cut' ? 'disconnected' : 'connected';
  return <Part id={id} class="wire-part" name={`${name}, ${status}`} data-state={state} />;
}
