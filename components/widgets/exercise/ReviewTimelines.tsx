import type { VNode } from 'preact';
import { describeDuration, type Instant } from '#model';
import { findOutages } from '#presentation';
import { describeDataLoss, type Review } from '#widgets/exercise/index.ts';
import { SERVICE_STATUS_LABELS } from '../../shared/controls/service-status-labels.ts';
import {
  linearScaleOf,
  type TimelineScale,
} from '../../simulation/player/timeline/timeline-scale.ts';
import { TimelineSegment } from '../../simulation/player/timeline/TimelineSegment.tsx';

export interface NamedReview extends Review {
  readonly name: string;
}

/** The timelines end at a multiple of this, after the last change. */
const ROUNDING_MS = 300_000;
/** The share of the timeline that a marker covers on a phone. */
const MARKER_WIDTH_PERCENT = 5.5;
const MIN_LABELLED_PERCENT = 18;

/** Numbers the choices. Markers that would overlap move aside, and point to their time. */
function Markers({ positions }: { readonly positions: readonly number[] }): VNode {
  const spacing = Math.min(MARKER_WIDTH_PERCENT, 100 / positions.length);
  return (
    <svg class="exercise-markers" aria-hidden="true">
      {positions.map((position, index) => {
        const pushed = positions
          .slice(0, index + 1)
          .map((earlier, other) => earlier + (index - other) * spacing);
        const x = `${Math.min(Math.max(...pushed), 100 - (positions.length - 1 - index) * spacing)}%`;
        return (
          <g key={index}>
            <line x1={`${position}%`} x2={x} y2="13" />
            <circle cx={x} cy="14" r="8.5" />
            <text x={x} y="18">
              {index + 1}
            </text>
          </g>
        );
      })}
    </svg>
  );
}

function ServiceBar({
  run,
  scale,
}: Pick<Review, 'run'> & { readonly scale: TimelineScale }): VNode {
  const place = (at: Instant): number => Math.max(0, Math.min(100, scale.toPercent(at)));
  return (
    <svg class="exercise-bar" aria-hidden="true">
      {run.timeline.service
        .filter(({ from, to }) => place(to) > place(from))
        .map(({ from, to, value }) => (
          <TimelineSegment
            key={from}
            name={
              place(to) - place(from) > MIN_LABELLED_PERCENT
                ? SERVICE_STATUS_LABELS[value].label
                : ''
            }
            service={value}
            from={place(from)}
            to={place(to)}
          />
        ))}
    </svg>
  );
}

/** Draws the state of the service and the choices of each attempt, on one time scale. */
export function ReviewTimelines({
  reviews,
  start,
}: {
  readonly reviews: readonly NamedReview[];
  readonly start: Instant;
}): VNode {
  const changes = reviews.flatMap(({ run, choices }) => [
    ...findOutages(run.timeline.service).flatMap(({ from, to }) => [from, Math.min(to, run.end)]),
    ...choices.map(({ at }) => at),
  ]);
  const from = Math.min(start, ...changes);
  const span = (Math.floor((Math.max(start, ...changes) - from) / ROUNDING_MS) + 1) * ROUNDING_MS;
  const scale = linearScaleOf(from, from + span);
  return (
    <div>
      <p class="exercise-scale" aria-hidden="true">
        {describeDuration(span)}
      </p>
      {reviews.map(({ name, run, choices, lostData }) => (
        <div key={name} class="exercise-timeline">
          <b>{name}</b> {lostData && <strong>{describeDataLoss({ run, lostData })}</strong>}
          <ServiceBar run={run} scale={scale} />
          <Markers positions={choices.map(({ at }) => scale.toPercent(at))} />
          {choices.length === 0 ? (
            <p>No action taken</p>
          ) : (
            <ol>
              {choices.map(({ choice, refusals, isNeedlessRepair }, index) => (
                <li key={index}>
                  {choice.label}
                  {refusals.length > 0 && (isNeedlessRepair ? ' (no fault found)' : ' (refused)')}
                </li>
              ))}
            </ol>
          )}
        </div>
      ))}
    </div>
  );
}
