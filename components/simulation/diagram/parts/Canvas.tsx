import type { ComponentChildren, VNode } from 'preact';
import { DiagramModeContext } from './Part.tsx';
import type { DiagramMode } from './Part.tsx';

interface CanvasProps {
  readonly mode: DiagramMode;
  /** The text alternative of the whole diagram. */
  readonly description: string;
  readonly children: ComponentChildren;
}

/** The background of a diagram. Every part must be drawn inside one. */
export function Canvas({ mode, description, children }: CanvasProps): VNode {
  return (
    <div
      class="cluster-diagram"
      data-mode={mode}
      role={mode === 'live' ? 'group' : 'img'}
      aria-label={description}
    >
      <DiagramModeContext.Provider value={mode}>{children}</DiagramModeContext.Provider>
    </div>
  );
}
