import { useEffect, useRef, useState } from 'preact/hooks';
import type { VNode } from 'preact';

/** The minimum time between announcements, so that a screen reader can keep up. */
const MIN_ANNOUNCEMENT_GAP_MS = 2_000;

/** Announces each new statement once to screen readers, through a polite live region. */
export function EventAnnouncer({ statements }: { readonly statements: readonly string[] }): VNode {
  const [spoken, setSpoken] = useState('');
  const latest = useRef(statements);
  const announced = useRef<readonly string[]>([]);
  const timer = useRef(0);
  latest.current = statements;
  const key = statements.join('');
  useEffect(() => {
    const announce = (): void => {
      timer.current = 0;
      if (latest.current.join('') === announced.current.join('')) return;
      const text = latest.current
        .filter((message) => !announced.current.includes(message))
        .join(' ');
      announced.current = latest.current;
      setSpoken(text);
      if (text) timer.current = window.setTimeout(announce, MIN_ANNOUNCEMENT_GAP_MS);
    };
    if (key !== announced.current.join('')) timer.current ||= window.setTimeout(announce, 100);
  }, [key]);
  useEffect(() => () => window.clearTimeout(timer.current), []);
  return (
    <p class="visually-hidden" role="status">
      {spoken}
    </p>
  );
}
