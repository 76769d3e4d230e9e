import { validateWholeHours, DurationError, formatDuration } from '../core/wording/duration.ts';
import { formatSize, parseSize, SizeError } from '../core/wording/size.ts';
import type { Parameter, Parameters } from '../core/parameters/types.ts';
import {
  isParameterName,
  parametersWith,
  PARAMETER_REGISTRY,
  type ParameterName,
} from '../parameter-registry.ts';
import { parseDurationWithHints } from './duration-hints.ts';
import { parameterMeantBy, unknownParameterMessage } from './parameter-hints.ts';
import { setActionSyntaxFor } from './windows-property-names.ts';
import {
  invalidKeyProblem,
  invalidValueProblem,
  type ScenarioConsistencyCheck,
  type PartialScenarioFile,
} from './types.ts';
import { describeValue } from './suggestions.ts';

/** Thrown when a parameter name or value is invalid. The message explains how to fix it. */
export class ParameterError extends Error {
  override readonly name = 'ParameterError';
}

const UNIT_DESCRIPTIONS = {
  ms: 'a duration such as 500ms, 1.2s or 5m',
  bytes: 'a size such as 40kB or 18MB',
  count: 'a whole number',
  switch: '"on" or "off"',
} as const;

function parseInUnit(name: string, { unit }: Parameter, value: unknown): number {
  const text = typeof value === 'number' || typeof value === 'string' ? String(value) : undefined;
  if (text !== undefined && unit === 'ms') return parseDurationWithHints(text);
  if (text !== undefined && unit === 'bytes') return parseSize(text);
  if (text !== undefined && unit === 'count' && /^\d{1,10}$/.test(text)) return Number(text);
  if (unit === 'switch' && (value === 'on' || value === 'off')) return value === 'on' ? 1 : 0;
  throw new ParameterError(
    `${name} must be ${UNIT_DESCRIPTIONS[unit]}, not ${describeValue(value)}`,
  );
}

/**
 * Parses a parameter value in its unit: a duration, a size, a whole number, or `on` or `off`.
 * Throws `ParameterError` for an unknown name, a wrong unit or a value that is out of range.
 */
export function parseParameter(
  name: string,
  value: unknown,
): { readonly name: ParameterName; readonly value: number } {
  if (!isParameterName(name)) {
    const setActionSyntax = setActionSyntaxFor(name);
    throw new ParameterError(
      setActionSyntax === undefined || parameterMeantBy(name)
        ? unknownParameterMessage(name)
        : `"${name}" is a cluster property, not a parameter; set it with an action: --do "TIME ${setActionSyntax}"`,
    );
  }
  const parameter = PARAMETER_REGISTRY[name];
  const [min, max] = parameter.range;
  try {
    const parsed = parseInUnit(name, parameter, value);
    const hoursProblem = parameter.inHours ? validateWholeHours(parsed) : null;
    if (hoursProblem !== null)
      throw new ParameterError(`${name} cannot be ${describeValue(value)}; ${hoursProblem}`);
    if (parameter.allowedValues && !parameter.allowedValues.includes(parsed))
      throw new ParameterError(
        `${name} cannot be ${describeValue(value)}; use one of these values: ${parameter.allowedValues.join(', ')}`,
      );
    if (parsed >= min && parsed <= max) return { name, value: parsed };
  } catch (error) {
    if (error instanceof DurationError || error instanceof SizeError)
      throw new ParameterError(error.message);
    throw error;
  }
  const [from, to] = [min, max].map((limit) => formatParameter(name, limit));
  throw new ParameterError(
    `${name} cannot be ${describeValue(value)}; use a value from ${from} to ${to}`,
  );
}

/** Formats a parameter value as it is written in a file or on the command line. */
export function formatParameter(name: ParameterName, value: number): string {
  const { unit } = PARAMETER_REGISTRY[name];
  if (unit === 'switch') return value === 1 ? 'on' : 'off';
  if (unit === 'bytes') return formatSize(value);
  return unit === 'ms' ? formatDuration(value) : String(value);
}

/** Parses the `parameters` mapping of a validated file. */
export function parseParameterValues(
  given: Readonly<Record<string, unknown>>,
): Partial<Parameters> {
  return Object.fromEntries(
    Object.entries(given).map(([key, text]) => {
      const { name, value } = parseParameter(key, text);
      return [name, value];
    }),
  );
}

/** Pairs of parameters in which `larger` must be at least `smaller`, with the reason. */
const ORDER_CONSTRAINTS: readonly {
  readonly larger: ParameterName;
  readonly smaller: ParameterName;
  readonly why: string;
}[] = [
  {
    larger: 'arbitrationOnlineDelay',
    smaller: 'arbitrationReserveDelay',
    why: 'a disk comes online only after it has been reserved',
  },
  {
    larger: 'missedHeartbeatsUntilNodeDown',
    smaller: 'missedHeartbeatsUntilContactLost',
    why: 'a node must lose contact on a network before it is declared down',
  },
  {
    larger: 'crossSubnetMissedHeartbeatsUntilNodeDown',
    smaller: 'missedHeartbeatsUntilContactLost',
    why: 'a node must lose contact on a network before it is declared down',
  },
  {
    larger: 'arbitrationTimeMax',
    smaller: 'arbitrationReserveDelay',
    why: 'arbitration cannot time out before the node has tried to reserve the disk',
  },
  {
    larger: 'retryPeriodOnFailure',
    smaller: 'restartPeriod',
    why: 'Windows rejects a shorter value',
  },
  {
    larger: 'defenceMargin',
    smaller: 'heartbeatPeriod',
    why: 'two nodes can detect the same failure up to one heartbeat interval apart',
  },
];

/** A conflict between the values of two parameters. */
export interface ParameterConflict {
  readonly name: ParameterName;
  readonly pair: readonly ParameterName[];
  readonly message: string;
}

/**
 * Returns the conflicts between parameter values, at most one per parameter. `given` lists the
 * parameters that were set explicitly; a conflict is reported against one of those if possible.
 */
export function findParameterConflicts(
  values: Parameters,
  given: readonly ParameterName[],
): ParameterConflict[] {
  const conflicts = ORDER_CONSTRAINTS.flatMap(({ larger, smaller, why }) => {
    if (values[larger] >= values[smaller]) return [];
    const isGiven = given.includes(larger);
    const moreText = formatParameter(larger, values[larger]);
    const lessText = formatParameter(smaller, values[smaller]);
    const remedy = isGiven
      ? `set ${larger} to ${lessText} or more`
      : `set ${larger} to ${lessText} or more, or set ${smaller} to ${moreText} or less`;
    const message = `${larger} (${moreText}) must be at least ${smaller} (${lessText}), because ${why}; ${remedy}`;
    return [{ name: isGiven ? larger : smaller, message, pair: [larger, smaller] }];
  });
  return conflicts.filter(
    ({ name }, index) => conflicts.findIndex((conflict) => conflict.name === name) === index,
  );
}

/** Returns the Windows version's defaults, overridden by the file's valid parameter values. */
export function resolveFileParameters(file: PartialScenarioFile): {
  readonly values: Parameters;
  readonly given: readonly ParameterName[];
} {
  const validParameters = Object.entries(file.parameters ?? {}).flatMap(([name, value]) => {
    try {
      return [parseParameter(name, value)];
    } catch (error) {
      if (error instanceof ParameterError) return [];
      throw error;
    }
  });
  const given = Object.fromEntries(validParameters.map(({ name, value }) => [name, value]));
  const values = parametersWith(given as Partial<Parameters>, file.profile);
  return { values, given: validParameters.map(({ name }) => name) };
}

/** Checks that a file's parameters do not conflict with each other or with the defaults. */
export const checkParameterConflicts: ScenarioConsistencyCheck = (file) => {
  const { values, given } = resolveFileParameters(file);
  const namesInFile = Object.keys(file.parameters ?? {});
  const hasValidValue = (name: ParameterName): boolean =>
    given.includes(name) || !namesInFile.includes(name);
  return findParameterConflicts(values, given).flatMap(({ name, pair, message }) =>
    pair.every(hasValidValue) ? invalidValueProblem(['parameters', name], message) : [],
  );
};

/** Checks the names, units and ranges of a file's parameters. */
export const checkParameterValues: ScenarioConsistencyCheck = (file) =>
  Object.entries(file.parameters ?? {}).flatMap(([name, value]) => {
    try {
      parseParameter(name, value);
      return [];
    } catch (error) {
      if (!(error instanceof ParameterError)) throw error;
      const path = ['parameters', name];
      const { message } = error;
      return isParameterName(name)
        ? invalidValueProblem(path, message)
        : invalidKeyProblem(path, message);
    }
  });
