import { intervalValueAtTime } from '#presentation';
import { isAtEnding, type SimulationView } from '#stores';
import type { VNode } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { describeList, nameOf, type Plan } from '#model';
import { prefersReducedMotion } from '../../browser/reduced-motion.ts';

/** Returns the server that the current step is about. After a failover, the default is the new owner. */
function serverOfStep(view: SimulationView): string | undefined {
  const { frame, episode } = view;
  const { plan, execution, timeline } = view.narratedRun;
  const event = frame.narratedEvent && execution.occurrences[frame.narratedEvent.id];
  if (!event) return undefined;
  const ids = ['node' in event.values ? event.values.node : null, ...event.subject.split('.')];
  const named = plan.nodes.find((id) => ids.includes(id));
  const oldOwner =
    (episode && intervalValueAtTime(timeline.owner, episode.from - 1)) ?? plan.subject.owner;
  const newOwner = plan.nodes.find((id) => id === frame.owner && id !== oldOwner);
  return isAtEnding(view) ? (newOwner ?? named) : (named ?? newOwner);
}

/** Lists the servers that are mostly outside a scrolled diagram, preferring those below it. */
function describeHiddenServers(plan: Plan, area: Element): string {
  if (area.scrollHeight <= area.clientHeight + 1) return '';
  const { top, bottom } = area.getBoundingClientRect();
  const serversWhere = (isHidden: (middle: number) => boolean): readonly string[] =>
    [...area.querySelectorAll<HTMLElement>('[data-server]')].flatMap((server) => {
      const box = server.getBoundingClientRect();
      return isHidden(box.top + box.height / 2) ? nameOf(plan, server.dataset['server'] ?? '') : [];
    });
  const below = serversWhere((middle) => middle > bottom);
  const above = serversWhere((middle) => middle < top);
  if (below.length > 0) return `↓ Scroll for ${describeList(below)}`;
  return above.length > 0 ? `↑ Scroll for ${describeList(above)}` : '';
}

/**
 * Follows a diagram that is too tall for the player’s sheet. It scrolls to the server of each
 * step, and names the servers that are out of view. Render it directly after the diagram.
 */
export function HiddenServers({ view }: { readonly view: SimulationView }): VNode {
  const hint = useRef<HTMLParagraphElement>(null);
  const [text, setText] = useState('');
  const { plan } = view.narratedRun;
  const server = serverOfStep(view);
  useEffect(() => {
    const area = hint.current?.previousElementSibling;
    if (!area) return undefined;
    const update = (): void => setText(describeHiddenServers(plan, area));
    const observer = new ResizeObserver(update);
    observer.observe(area);
    area.addEventListener('scroll', update, { passive: true });
    return () => {
      observer.disconnect();
      area.removeEventListener('scroll', update);
    };
  }, [plan]);
  useEffect(() => {
    const area = hint.current?.previousElementSibling;
    if (!area) return undefined;
    // The observer runs at once, and again if the panel takes space from the diagram.
    const observer = new ResizeObserver(() =>
      area.querySelector(`[data-server="${server}"]`)?.scrollIntoView({
        block: 'nearest',
        behavior: prefersReducedMotion() ? 'instant' : 'smooth',
      }),
    );
    observer.observe(area);
    return () => observer.disconnect();
  }, [server]);
  return (
    <p ref={hint} class="hidden-servers" aria-hidden="true">
      {text && <span>{text}</span>}
    </p>
  );
}
