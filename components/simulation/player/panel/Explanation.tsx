import type { VNode } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { withNonBreakingUnits } from '../../../shared/diagram/non-breaking-units.ts';

/** The paragraph below a headline. If it is too long for its box, the keyboard can scroll it. */
export function Explanation({ text }: { readonly text: string }): VNode {
  const box = useRef<HTMLParagraphElement>(null);
  const [overflows, setOverflows] = useState(false);
  useEffect(() => {
    const { current } = box;
    if (!current) return undefined;
    const observer = new ResizeObserver(() =>
      setOverflows(current.scrollHeight > current.clientHeight + 1),
    );
    observer.observe(current);
    return () => observer.disconnect();
  }, [text]);
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- It scrolls.
    <p ref={box} class="explanation" tabIndex={overflows ? 0 : undefined}>
      {withNonBreakingUnits(text)}
    </p>
  );
}
