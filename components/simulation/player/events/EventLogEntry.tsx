import { useState } from 'preact/hooks';
import type { VNode } from 'preact';
import { isCausedByAction, type Instant, type SimulationEvent } from '#model';
import { causeChainOf, describeElapsedTime, sentenceFor, type NarratedRun } from '#presentation';
import { withNonBreakingUnits } from '../../../shared/diagram/non-breaking-units.ts';

interface EventCausesProps {
  readonly narratedRun: NarratedRun;
  readonly event: SimulationEvent;
}

function EventCauses({ narratedRun, event }: EventCausesProps): VNode | null {
  const { plan, execution, firstActionAt } = narratedRun;
  const chain = causeChainOf(execution.occurrences, event.id).slice(0, -1);
  if (chain.length === 0) {
    if (!isCausedByAction(event)) return null;
    return <p>You triggered this event.</p>;
  }
  return (
    <ol class="chain" aria-label="Causes of this event">
      {chain.map((cause) => (
        <li key={cause.id}>
          <span class="log-time">{describeElapsedTime(cause.at, firstActionAt ?? 0)}</span>{' '}
          {sentenceFor(plan, cause).text}
        </li>
      ))}
    </ol>
  );
}

interface EventLogEntryProps extends EventCausesProps {
  /** True for the most recent events at the playback position. */
  readonly isCurrent: boolean;
  /** True for the one row that the Tab key reaches. The arrow keys reach the others. */
  readonly isTabStop: boolean;
  readonly onFocus: () => void;
  readonly seek: (at: Instant) => void;
}

const BUTTONS_PER_ROW = 2;
const KEY_STEPS: Readonly<Partial<Record<string, number>>> = {
  ArrowLeft: -1,
  ArrowRight: 1,
  ArrowUp: -BUTTONS_PER_ROW,
  ArrowDown: BUTTONS_PER_ROW,
  Home: -Infinity,
  End: Infinity,
};

function moveFocus(event: KeyboardEvent): void {
  const step = KEY_STEPS[event.key];
  if (step === undefined || event.altKey || event.metaKey) return;
  event.preventDefault();
  const button = event.currentTarget as HTMLButtonElement;
  const buttons = [...(button.closest('ol')?.querySelectorAll('button') ?? [])];
  buttons[Math.max(0, Math.min(buttons.indexOf(button) + step, buttons.length - 1))]?.focus();
}

/** Shows one event, with buttons that explain it and move the playback position to it. */
export function EventLogEntry(props: EventLogEntryProps): VNode {
  const { narratedRun, event, isCurrent, isTabStop, onFocus, seek } = props;
  const [open, setOpen] = useState(false);
  const { plan, firstActionAt } = narratedRun;
  const { text, why } = sentenceFor(plan, event);
  const isUserAction = isCausedByAction(event);
  return (
    <li
      class="log-entry"
      data-kind={event.kind}
      data-action={isUserAction}
      data-current={isCurrent}
    >
      <span class="log-time">{describeElapsedTime(event.at, firstActionAt ?? 0)}</span>
      <span class="log-text">{text}</span>
      <button
        type="button"
        class="tool"
        tabIndex={isTabStop ? 0 : -1}
        aria-expanded={open}
        onFocus={onFocus}
        onKeyDown={moveFocus}
        onClick={() => setOpen(!open)}
      >
        Why?
      </button>
      <button
        type="button"
        class="tool"
        tabIndex={-1}
        aria-label="Go to this moment"
        onFocus={onFocus}
        onKeyDown={moveFocus}
        onClick={() => seek(event.at)}
      >
        Go to
      </button>
      {open && (
        <div class="log-more">
          <p>{withNonBreakingUnits(why)}</p>
          <EventCauses narratedRun={narratedRun} event={event} />
        </div>
      )}
    </li>
  );
}
