import type { ParameterName } from '../parameter-registry.ts';
import { CLUSTER_PROPERTIES, type PropertyName } from '../cluster/properties/definitions.ts';

/** Documented Windows properties that are constant during a run, and so are parameters here. */
const PARAMETERS: Readonly<Record<string, ParameterName>> = {
  QuorumArbitrationTimeMin: 'arbitrationReserveDelay',
  QuorumArbitrationTimeMax: 'arbitrationTimeMax',
  ClusSvcHangTimeout: 'clusterServiceHangTimeout',
  ClusSvcHeartbeatTimeout: 'clusterServiceHangTimeout',
  DeadlockTimeout: 'deadlockTimeout',
  RestartDelay: 'restartDelay',
  ArbitrationDelay: 'witnessLockDelay',
};

function findIgnoringCase<Name extends string>(
  names: readonly Name[],
  given: string,
): Name | undefined {
  return names.find((name) => name.toLowerCase() === given.toLowerCase());
}

export function parameterForProperty(property: string): ParameterName | undefined {
  return PARAMETERS[findIgnoringCase(Object.keys(PARAMETERS), property) ?? ''];
}

/** Returns the `set` syntax for a property name, such as `set GROUP.FailoverPeriod VALUE`. */
export function setActionSyntaxFor(name: string): string | undefined {
  const property = findIgnoringCase(Object.keys(CLUSTER_PROPERTIES) as PropertyName[], name);
  if (property === undefined) return undefined;
  const { scope } = CLUSTER_PROPERTIES[property];
  return `set ${scope === 'cluster' ? '' : `${scope.toUpperCase()}.`}${property} VALUE`;
}
