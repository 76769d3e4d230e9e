import { byAdministrator } from '../../core/wording/headlines.ts';
import type { EventPayloads, EventMessagesByKind } from '../../subsystem.ts';
import { RETRY_DISABLED, type PropertyName } from './definitions.ts';
import { formatPropertyValue } from './format-value.ts';
import { you } from '../../core/wording/reader-actions.ts';

interface PropertyEvents {
  'property-set': { property: string; value: number | string };
}

declare module '../../subsystem.ts' {
  interface EventPayloads extends PropertyEvents {}
}

/** Formats the value in a `property-set` event as it is written in an action, such as `6h`. */
function formatEventValue({ property, value }: EventPayloads['property-set']): string {
  const name = property.slice(property.lastIndexOf('.') + 1) as PropertyName;
  return name === 'RetryPeriodOnFailure' && value === RETRY_DISABLED
    ? 'never'
    : formatPropertyValue(name, value);
}

export const propertyEventMessages = {
  'property-set': ({ values }) => ({
    ...you('set', `${values.property} to ${formatEventValue(values)}`),
    headline: byAdministrator(`sets ${values.property} to ${formatEventValue(values)}`),
    why: 'The new value applies from now on.',
  }),
} satisfies EventMessagesByKind<keyof PropertyEvents>;
