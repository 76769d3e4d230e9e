import { formatDuration } from '../../core/wording/duration.ts';
import { CLUSTER_PROPERTIES, type PropertyName } from './definitions.ts';

/** Formats a property value as it is written in an action: `6h`, `3`, `fail-over`. */
export function formatPropertyValue(property: PropertyName, value: number | string): string {
  const isDuration = typeof value === 'number' && CLUSTER_PROPERTIES[property].valueType === 'ms';
  return isDuration ? formatDuration(value) : String(value);
}
