import { describeCount } from '#helpers';
import { formatAvailability } from '../availability-format.ts';
import { availabilityVerdictOf } from '../availability-verdict.ts';
import type { FigureVerdict } from '../verdict.ts';
import type { BlockDiagram, BlockGroup } from './block-diagram.ts';

export const LESSONS = {
  singlePoint: 'A component with no spare is a single point of failure.',
  spareFailed: 'A spare cannot help if it has failed too.',
  path: 'Users need every component on the path.',
  series: 'In series, every component adds downtime.',
  parallel: 'In parallel, one working component is enough.',
  overlap: 'The service is down only when the outages overlap.',
  unprotected: 'Components with no spare cause most of the downtime.',
  partlyProtected: 'A spare protects only the component that it can replace.',
} as const;

function describeRedundancy(groups: readonly BlockGroup[]): string {
  if (groups.some(({ blocks, active }) => active !== blocks[0])) return 'The spare takes over';
  const exposed = groups.filter(({ blocks, active }) =>
    blocks.every((block) => block === active || block.isFailed),
  ).length;
  return `${exposed === 0 ? 'No single point' : describeCount(exposed, 'single point')} of failure`;
}

export function verdictOf(
  { groups, isOnline, unavailability }: BlockDiagram,
  showsNumbers: boolean,
): FigureVerdict {
  if (!isOnline) {
    const detail = showsNumbers
      ? `${formatAvailability(unavailability)} available on average`
      : 'Wait for the repair';
    return { tone: 'failed', text: 'The service is down', details: [detail] };
  }
  if (showsNumbers) return availabilityVerdictOf(unavailability);
  return { tone: 'online', text: 'The service is online', details: [describeRedundancy(groups)] };
}

/** Chooses the sentence that the diagram proves. */
export function lessonOf(
  { groups, isOnline, unavailability }: BlockDiagram,
  showsNumbers: boolean,
): keyof typeof LESSONS {
  const singles = groups.filter(({ blocks }) => blocks.length === 1);
  if (!isOnline) return singles.every(({ active }) => active) ? 'spareFailed' : 'singlePoint';
  if (singles.length === 0) return 'parallel';
  if (groups.length === 1) return 'singlePoint';
  if (singles.length === groups.length) return showsNumbers ? 'series' : 'path';
  const share = singles.reduce((sum, group) => sum + group.unavailability, 0) / unavailability;
  return showsNumbers && share > 0.5 ? 'unprotected' : 'partlyProtected';
}
