import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { VNode } from 'preact';
import type { Instant } from '#model';
import type { NarratedRun } from '#presentation';
import { withoutMinorEvents, type EventCounts } from './event-counts.ts';
import { EventLogEntry } from './EventLogEntry.tsx';
import { Popover } from '../../../shared/controls/Popover.tsx';
import { memo } from '../../../shared/rendering/memo.ts';

interface EventRowsProps extends Pick<EventCounts, 'occurred' | 'seen'> {
  readonly narratedRun: NarratedRun;
  readonly seek: (at: Instant) => void;
  readonly includesMinorEvents: boolean;
}

/** The props hold event counts, not the playback time, so the rows re-render only on new events. */
const EventRows = memo(
  ({ narratedRun, occurred, seen, seek, includesMinorEvents }: EventRowsProps): VNode => {
    const { occurrences } = narratedRun.execution;
    const shown = includesMinorEvents
      ? occurrences.slice(0, seen)
      : withoutMinorEvents(narratedRun, seen);
    const now = occurrences[occurred - 1]?.at ?? Number.NEGATIVE_INFINITY;
    const latest = shown.findLast(({ at }) => at <= now);
    const [focusedId, setFocusedId] = useState<number | null>(null);
    const tabStop = shown.find(({ id }) => id === focusedId) ?? latest ?? shown[0];
    return shown.length === 0 ? (
      <p class="log-empty">
        No events yet. Cause a failure to see each event and its explanation here.
      </p>
    ) : (
      <ol aria-label="Events. Use the arrow keys to move between them.">
        {shown.map((event) => (
          <EventLogEntry
            key={event.id}
            narratedRun={narratedRun}
            event={event}
            isCurrent={event.at === latest?.at}
            isTabStop={event === tabStop}
            onFocus={() => setFocusedId(event.id)}
            seek={seek}
          />
        ))}
      </ol>
    );
  },
);

interface EventLogProps extends Omit<EventRowsProps, 'includesMinorEvents'> {
  readonly isFloating: boolean;
  readonly close: () => void;
}

/** Scrolls the list, but not the page, until the current event is visible. */
function revealCurrentEvent(list: HTMLElement): void {
  const row = [...list.querySelectorAll<HTMLElement>('[data-current=true]')].at(-1);
  if (!row) return;
  const leastScroll = row.offsetTop + row.offsetHeight - list.clientHeight;
  list.scrollTop = Math.min(row.offsetTop, Math.max(list.scrollTop, leastScroll));
}

/** Lists the events that playback has reached, each with its explanation and chain of causes. */
export function EventLog({ isFloating, close, ...rows }: EventLogProps): VNode {
  const [showsMinorEvents, setShowsMinorEvents] = useState(false);
  const list = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (list.current) revealCurrentEvent(list.current);
  }, [rows.occurred, showsMinorEvents]);
  const content = (
    <>
      <div ref={list} class="log-rows">
        <EventRows {...rows} includesMinorEvents={showsMinorEvents} />
      </div>
      <label class="log-all">
        <input
          type="checkbox"
          checked={showsMinorEvents}
          onChange={() => setShowsMinorEvents(!showsMinorEvents)}
        />{' '}
        Show minor events
      </label>
    </>
  );
  return isFloating ? (
    <Popover
      class="log"
      name="Event log"
      anchor="[data-opens=more]"
      prefersSide
      isPersistent
      close={close}
    >
      {content}
    </Popover>
  ) : (
    <div class="log" role="group" aria-label="Event log">
      {content}
    </div>
  );
}
