import type { VNode } from 'preact';
import { describeSeconds, type OutageStepDuration } from '#presentation';
import { TIMELINE_STEP_LABELS } from '../timeline/timeline-step-labels.ts';

interface DowntimeBreakdownProps {
  readonly breakdown: readonly OutageStepDuration[];
}

const totalDowntimeSeconds = (breakdown: readonly { readonly seconds: number }[]): number =>
  breakdown.reduce((sum, { seconds }) => sum + seconds, 0);

/** The most sections that fit on a phone. */
const MAX_SECTIONS = 5;

interface Section extends Omit<OutageStepDuration, 'key'> {
  readonly label: string;
}

function labelOf({ key, seconds }: OutageStepDuration): string {
  // A mount that takes more than a minute is mostly log replay.
  return key === 'database' && seconds > 60
    ? 'to replay logs and mount the database'
    : TIMELINE_STEP_LABELS[key][1];
}

/** Returns one section per cause. If there are too many, the shortest are combined into the last. */
function sectionsOf(breakdown: readonly OutageStepDuration[]): readonly Section[] {
  const sections = [...new Set(breakdown.map(labelOf))].map((label): Section => {
    const phases = breakdown.filter((phase) => labelOf(phase) === label);
    const seconds = totalDowntimeSeconds(phases);
    const recoveringSeconds = totalDowntimeSeconds(phases.filter((phase) => phase.isRecovering));
    // A section has one colour, so it takes that of its longer part.
    return { label, seconds, ...(recoveringSeconds > seconds / 2 && { isRecovering: true }) };
  });
  if (sections.length <= MAX_SECTIONS) return sections;
  const shortest = sections.toSorted((a, b) => b.seconds - a.seconds).slice(MAX_SECTIONS - 1);
  return [
    ...sections.filter((section) => !shortest.includes(section)),
    { label: 'for other steps', seconds: totalDowntimeSeconds(shortest) },
  ];
}

/** Lists the downtime of each failover phase. The list is styled as a sum. */
export function DowntimeBreakdown({ breakdown }: DowntimeBreakdownProps): VNode {
  const sections = sectionsOf(breakdown);
  return (
    <ol
      class="downtime-bar"
      aria-label={`Downtime: ${describeSeconds(totalDowntimeSeconds(breakdown))}`}
    >
      {sections.map(({ label, seconds, isRecovering }, index) => (
        <li key={index} data-recovering={isRecovering}>
          <b>{describeSeconds(seconds)}</b> {label}
        </li>
      ))}
    </ol>
  );
}
