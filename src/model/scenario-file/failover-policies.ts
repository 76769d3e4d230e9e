import * as v from 'valibot';
import type { Milliseconds } from '../core/kernel/instant.ts';
import { validateWholeHours, formatDuration } from '../core/wording/duration.ts';
import {
  CLUSTER_PROPERTIES,
  USE_RESOURCE_TYPE_DEFAULT,
  type PropertyName,
  type PropertyRange,
} from '../cluster/properties/definitions.ts';
import { durationInRangeSchema, optional, wholeNumberSchema } from './value-schemas.ts';

/** Maps each policy key in a scenario file to its cluster property name. */
const POLICIES = {
  'failover-threshold': 'FailoverThreshold',
  'failover-period': 'FailoverPeriod',
  'restart-threshold': 'RestartThreshold',
  'restart-period': 'RestartPeriod',
  'retry-period': 'RetryPeriodOnFailure',
  'pending-timeout': 'PendingTimeout',
  'looks-alive': 'LooksAlivePollInterval',
  'is-alive': 'IsAlivePollInterval',
} as const satisfies Record<string, PropertyName>;

type Policy = keyof typeof POLICIES;

/** Returns the schema of a policy key, limited to the range of its cluster property. */
export function failoverPolicySchema(
  key: Policy,
): v.OptionalSchema<v.GenericSchema<unknown, number>, undefined> {
  const name = POLICIES[key];
  const { valueType, min, max, inHours }: PropertyRange = CLUSTER_PROPERTIES[name];
  if (valueType !== 'ms') return optional(wholeNumberSchema(min, max));
  const durationInRange = durationInRangeSchema(min, max);
  if (!inHours) return optional(durationInRange);
  const inWholeHours = v.check<Milliseconds, v.ErrorMessage<v.CheckIssue<Milliseconds>>>(
    (period) => validateWholeHours(period) === null,
    ({ input }) => `${name} cannot be ${formatDuration(input)}; ${validateWholeHours(input)}`,
  );
  return optional(v.pipe(durationInRange, inWholeHours));
}

/** Moves the policy keys of a group or resource into `properties`, under their cluster names. */
export function convertPolicyKeysToProperties<
  Shape extends { readonly [Key in Policy]?: number | undefined },
>(shape: Shape): Omit<Shape, Policy> & { readonly properties: Readonly<Record<string, number>> } {
  const others: { [Key in Policy]?: number | undefined } & Shape = { ...shape };
  const properties: Record<string, number> = {};
  for (const [key, name] of Object.entries(POLICIES) as [Policy, PropertyName][]) {
    const value = shape[key];
    const usesTypeDefault = key === 'looks-alive' && value === USE_RESOURCE_TYPE_DEFAULT;
    if (value !== undefined && !usesTypeDefault) properties[name] = value;
    delete others[key];
  }
  return { ...others, properties };
}
