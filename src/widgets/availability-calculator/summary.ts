import { describeCount } from '#model';
import { formatAvailability } from '../availability-format.ts';
import { blockDiagramOf } from './block-diagram.ts';
import type { CalculatorInput } from './input.ts';

/**
 * Describes a system that the figure no longer shows. Its availability comes with its layout, because
 * a reader would otherwise take it for that of the components on display.
 */
export function summaryOf(input: CalculatorInput, showsNumbers: boolean): string {
  const { isOnline, unavailability } = blockDiagramOf(input);
  if (!showsNumbers) return isOnline ? 'online' : 'down';
  const components = `${input.entries.length} in ${input.arrangement}`;
  const spares = input.entries.filter(({ hasSpare }) => hasSpare).length;
  const layout = spares > 0 ? `${components} + ${describeCount(spares, 'spare')}` : components;
  return `${isOnline ? '' : 'down, '}${layout}, ${formatAvailability(unavailability)}`;
}
