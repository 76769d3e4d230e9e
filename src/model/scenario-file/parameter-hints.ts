import { PARAMETER_NAMES, type ParameterName } from '../parameter-registry.ts';
import { didYouMean } from './suggestions.ts';
import { PRODUCT_SETTINGS } from './windows-property-names.ts';

const lettersOf = (name: string): string => name.toLowerCase().replaceAll(/[-_]/g, '');

/** The parameters that authors look for under another name. */
const SYNONYMS = new Map<string, ParameterName>([
  ['users', 'mailboxes'],
  ['clients', 'mailboxes'],
  ['usercount', 'mailboxes'],
  ['heartbeatinterval', 'heartbeatPeriod'],
  ...Object.entries(PRODUCT_SETTINGS).map(([setting, name]) => [lettersOf(setting), name] as const),
]);

/** Returns the parameter that a name means, ignoring case, hyphens and underscores. */
export function parameterMeantBy(given: string): ParameterName | undefined {
  const letters = lettersOf(given);
  return SYNONYMS.get(letters) ?? PARAMETER_NAMES.find((name) => name.toLowerCase() === letters);
}

/** Reports a name that is not a parameter's, and suggests the one that was meant. */
export function unknownParameterMessage(given: string): string {
  const name = parameterMeantBy(given);
  return `there is no parameter "${given}"; ${name ? `did you mean "${name}"?` : didYouMean(given, PARAMETER_NAMES)}`;
}

/** Shows how to set a parameter that was written as a key of the scenario. */
export function hintForMisplacedParameter(key: string, value: unknown): string | undefined {
  const name = parameterMeantBy(key);
  const text = typeof value === 'string' || typeof value === 'number' ? value : '…';
  return name && `set it as a parameter, with "parameters: { ${name}: ${text} }"`;
}
