import type { VNode } from 'preact';
import type { QuizAnswer } from '#stores';
import type { TimelineScale } from './timeline-scale.ts';

/** A character's width, as a percentage of the narrowest timeline that shows a pin and axis labels. */
const CHARACTER_PERCENT = 1.2;
/** Half the width of an axis label, with a margin, as a percentage of that timeline. */
const AXIS_LABEL_PERCENT = 5;

export type TimelinePinData = Pick<QuizAnswer, 'label' | 'at'>;

const pinPercentOf = ({ at }: TimelinePinData, scale: TimelineScale): number =>
  at === null ? 100 : scale.toPercent(at);

/** Returns the instants whose axis labels the pin does not cover. */
export function axisTicksNotCoveredByPin(
  pin: TimelinePinData,
  scale: TimelineScale,
): TimelineScale['ticks'] {
  const width = (pin.label.length + 3) * CHARACTER_PERCENT;
  const left = pinPercentOf(pin, scale) * (1 - width / 100);
  return scale.ticks.filter(
    (at) => Math.abs(scale.toPercent(at) - left - width / 2) > width / 2 + AXIS_LABEL_PERCENT,
  );
}

interface TimelinePinProps {
  readonly pin: TimelinePinData;
  readonly scale: TimelineScale;
}

/** Shows a label on the time axis. It has a marker only if its time is within the timeline. */
export function TimelinePin({ pin, scale }: TimelinePinProps): VNode {
  const { at, label } = pin;
  const isPastEnd = at !== null && at > scale.to;
  return (
    <p
      class="timeline-pin"
      data-marked={at !== null && !isPastEnd}
      style={{ '--at': `${pinPercentOf(pin, scale)}%` }}
    >
      <span>
        {label}
        {isPastEnd && ' →'}
      </span>
    </p>
  );
}
