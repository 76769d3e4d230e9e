import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { ComponentChildren, VNode } from 'preact';
import type { Instant } from '#model';
import type { NarratedRun } from '#presentation';
import { withoutMinorEvents } from './event-counts.ts';
import type { EventCounts } from './event-counts.ts';
import { EventLogEntry } from './EventLogEntry.tsx';
import { revealPanel } from './reveal-panel.ts';
import { memo } from '../diagram/memo.ts';

interface EventRowsProps extends Pick<EventCounts, 'occurred' | 'seen'> {
  readonly narratedRun: NarratedRun;
  readonly seek: (at: Instant) => void;
  /** True to include minor events. */
  readonly all: boolean;
}

/** The props hold event counts, not the playback time, so the rows re-render only on new events. */
const EventRows = memo(({ narratedRun, occurred, seen, seek, all }: EventRowsProps): VNode => {
  const { occurrences } = narratedRun.execution;
  const shown = all ? occurrences.slice(0, seen) : withoutMinorEvents(narratedRun, seen);
  const now = occurrences[occurred - 1]?.at ?? Number.NEGATIVE_INFINITY;
  const latest = shown.findLast(({ at }) => at <= now);
  return shown.length === 0 ? (
    <p class="log-empty">
      No events yet. Cause a failure to see each event and its explanation here.
    </p>
  ) : (
    <ol>
      {shown.map((event) => (
        <EventLogEntry
          key={event.id}
          narratedRun={narratedRun}
          event={event}
          isCurrent={event.at === latest?.at}
          seek={seek}
        />
      ))}
    </ol>
  );
});

interface EventLogProps extends Omit<EventRowsProps, 'all'> {
  /** The suggested actions, which move here because the log hides the narration. */
  readonly children: ComponentChildren;
}

/** Lists the events that playback has reached, each with its explanation and chain of causes. */
export function EventLog({ children, ...rows }: EventLogProps): VNode {
  const [showsMinorEvents, setShowsMinorEvents] = useState(false);
  const log = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => (log.current ? revealPanel(log.current) : undefined), []);
  return (
    <div ref={log} class="log" role="group" aria-label="Event log">
      <EventRows {...rows} all={showsMinorEvents} />
      <div class="log-foot">
        <label class="log-all">
          <input
            type="checkbox"
            checked={showsMinorEvents}
            onChange={() => setShowsMinorEvents(!showsMinorEvents)}
          />{' '}
          Show minor events
        </label>
        {children}
      </div>
    </div>
  );
}
