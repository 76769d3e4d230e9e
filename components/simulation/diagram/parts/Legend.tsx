import type { ComponentChildren, VNode } from 'preact';

/** Explains, in one line, the symbols that have no label of their own. */
export function Legend({ children }: { readonly children: ComponentChildren }): VNode {
  return <div class="diagram-legend">{children}</div>;
}
