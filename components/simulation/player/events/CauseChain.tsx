import type { VNode } from 'preact';
import {
  causeChainOf,
  describeElapsedTime,
  type NarratedEvent,
  type NarratedRun,
} from '#presentation';
import { memo } from '../../../shared/rendering/memo.ts';
import { withNonBreakingUnits } from '../../../shared/diagram/non-breaking-units.ts';

interface CauseChainProps {
  readonly narratedRun: NarratedRun;
  readonly narratedEvent: NarratedEvent;
}

/** Lists the causes of the current event, and what would have changed the outcome. */
export const CauseChain = memo(({ narratedRun, narratedEvent }: CauseChainProps): VNode => {
  const { timeline, execution, firstActionAt } = narratedRun;
  const causeIds = new Set(
    causeChainOf(execution.occurrences, narratedEvent.id).map(({ id }) => id),
  );
  const causeEvents = timeline.captions
    .filter(
      (moment) =>
        moment.id !== narratedEvent.id && moment.at <= narratedEvent.at && causeIds.has(moment.id),
    )
    .toReversed();
  // A long chain is shortened to the two latest causes and the reader's action.
  const shown =
    causeEvents.length > 4 ? [...causeEvents.slice(0, 2), ...causeEvents.slice(-1)] : causeEvents;
  return (
    <div class="cause-chain">
      {shown.length > 0 && (
        <>
          <p>Causes, most recent first</p>
          <ol>
            {shown.map(({ id, eventAt, text }, index) => (
              <li key={id} data-root-cause={id === causeEvents.at(-1)?.id}>
                <span>{describeElapsedTime(eventAt, firstActionAt ?? 0)}</span>
                {text}
                {index === 1 && causeEvents.length > 4 && (
                  <i> ({causeEvents.length - 3} earlier events not shown)</i>
                )}
              </li>
            ))}
          </ol>
        </>
      )}
      {narratedEvent.otherwise && (
        <>
          <p>What would change the outcome</p>
          <p class="otherwise">{withNonBreakingUnits(narratedEvent.otherwise)}</p>
        </>
      )}
    </div>
  );
});
