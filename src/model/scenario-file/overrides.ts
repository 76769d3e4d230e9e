import type { Profile } from '../core/scenario/types.ts';
import type { Parameters } from '../core/parameters/types.ts';
import type { ParameterName } from '../parameter-registry.ts';
import { formatParameter } from './parameters.ts';

/** Settings that override those in a scenario file. */
export interface ScenarioOverrides {
  /** A different Windows Server version, whose defaults apply wherever the file sets no value. */
  readonly profile?: Profile | undefined;
  readonly parameters?: Partial<Parameters> | undefined;
}

const isMapping = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/**
 * Applies overrides to the raw data of a scenario file. This happens before conversion because only
 * the raw data distinguishes explicit values from defaults.
 */
export function withOverrides(
  data: unknown,
  { profile, parameters = {} }: ScenarioOverrides,
): unknown {
  if (!isMapping(data)) return data;
  const overrideEntries = (Object.entries(parameters) as [ParameterName, number][]).map(
    ([name, value]) => [name, formatParameter(name, value)],
  );
  const fileParameters: unknown = Reflect.get(data, 'parameters');
  return {
    ...data,
    ...(profile && { profile }),
    ...(overrideEntries.length > 0 && {
      parameters: {
        ...(isMapping(fileParameters) ? fileParameters : {}),
        ...Object.fromEntries(overrideEntries),
      },
    }),
  };
}
