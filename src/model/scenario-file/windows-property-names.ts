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

/** The products' own names for parameters. Names that differ only in case or underscores need no entry. */
export const PRODUCT_SETTINGS: Readonly<Record<string, ParameterName>> = {
  ...PARAMETERS,
  SameSubnetDelay: 'heartbeatPeriod',
  SameSubnetThreshold: 'missedHeartbeatsUntilNodeDown',
  CrossSubnetDelay: 'crossSubnetHeartbeatPeriod',
  CrossSubnetThreshold: 'crossSubnetMissedHeartbeatsUntilNodeDown',
  FailoverThreshold: 'groupFailoverThreshold',
  FailoverPeriod: 'groupFailoverPeriod',
  LooksAlivePollInterval: 'looksAlivePollPeriod',
  IsAlivePollInterval: 'isAlivePollPeriod',
  ShutdownTimeoutInMinutes: 'shutdownAllowance',
  WitnessRestartInterval: 'witnessRetryPeriod',
  MailboxDeliveryQueueRetryInterval: 'queueRetryPeriod',
  MaxDumpsterSizePerStorageGroup: 'dumpsterSize',
  MaxDumpsterTime: 'dumpsterTime',
  REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT: 'requiredSynchronizedSecondaries',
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
