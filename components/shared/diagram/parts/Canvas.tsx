import type { ComponentChildren, VNode } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { DiagramModeContext, type DiagramMode } from './Part.tsx';
import type { DiagramLayer, DiagramParts } from '#presentation';

interface CanvasProps {
  readonly mode: DiagramMode;
  /** The text alternative of the whole diagram. */
  readonly description: string;
  /** The parts that stand out in a static diagram. The article's build marks them. */
  readonly focus?: DiagramParts | undefined;
  /** The layers that the stylesheets hide. */
  readonly withheld?: readonly DiagramLayer[];
  readonly children: ComponentChildren;
}

/** Lets a screen reader go from a diagram's summary to its end. The Tab key already does that. */
function Skippable({ children }: Pick<CanvasProps, 'children'>): VNode {
  const end = useRef<HTMLSpanElement>(null);
  const [isReady, setReady] = useState(false);
  useLayoutEffect(() => setReady(true), []);
  const skip = (): void => end.current?.focus({ preventScroll: true });
  return (
    <>
      <button class="visually-hidden on-screen" tabIndex={-1} disabled={!isReady} onClick={skip}>
        Skip the diagram’s parts
      </button>
      {children}
      <span ref={end} class="visually-hidden" tabIndex={-1}>
        End of diagram
      </span>
    </>
  );
}

/** The background of a diagram. Every part must be drawn inside one. */
export function Canvas({ mode, description, focus, withheld, children }: CanvasProps): VNode {
  const parts = <DiagramModeContext.Provider value={mode}>{children}</DiagramModeContext.Provider>;
  return (
    <div
      class="cluster-diagram"
      data-mode={mode}
      data-focus={focus?.join() || undefined}
      data-withheld={withheld?.join(' ') || undefined}
      role={mode === 'live' ? 'group' : 'img'}
      aria-label={description}
    >
      {mode === 'live' ? <Skippable>{parts}</Skippable> : parts}
    </div>
  );
}
