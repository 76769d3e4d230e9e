import { describeCount } from '#model';
import { formatAvailability } from '../availability-format.ts';
import { blockDiagramOf } from './block-diagram.ts';
import type { CalculatorInput } from './input.ts';

/**
 * Describes a system that the figure no longer shows. Its availability comes with its size, because
 * a reader would otherwise take it for that of the components on display.
 */
export function summaryOf(input: CalculatorInput, showsNumbers: boolean): string {
  const { groups, isOnline, unavailability } = blockDiagramOf(input);
  if (!showsNumbers) return isOnline ? 'online' : 'down';
  const size = describeCount(groups.flatMap(({ blocks }) => blocks).length, 'component');
  return `${isOnline ? '' : 'down, '}${size}, ${formatAvailability(unavailability)}`;
}
