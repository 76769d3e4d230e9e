// A network name in several subnets depends on any one of its IP addresses, and a node brings only
// the address of its own subnet online (Microsoft, SQL Server multi-subnet clustering).
import type { ResourceDefinition } from './types.ts';

type Linked = Pick<ResourceDefinition, 'id' | 'type' | 'dependsOn' | 'dependsOnAny'>;

/**
 * Returns the resources that a node must be able to host to own their group. An IP address that the
 * node cannot host is left out if each of its dependents can use another address instead.
 */
export function resourcesNeededOn<Resource extends Linked>(
  resources: readonly Resource[],
  canHost: (resource: Resource) => boolean,
): readonly Resource[] {
  const hasOtherAddress = ({ dependsOn, dependsOnAny }: Resource): boolean =>
    dependsOnAny &&
    resources.some(
      (other) => other.type === 'ip-address' && dependsOn.includes(other.id) && canHost(other),
    );
  return resources.filter((resource) => {
    if (resource.type !== 'ip-address' || canHost(resource)) return true;
    const dependents = resources.filter(({ dependsOn }) => dependsOn.includes(resource.id));
    return dependents.length === 0 || !dependents.every(hasOtherAddress);
  });
}

/** True if a node can host all the resources that it needs to own their group. */
export const canHostNeededResources = <Resource extends Linked>(
  resources: readonly Resource[],
  canHost: (resource: Resource) => boolean,
): boolean => resourcesNeededOn(resources, canHost).every(canHost);
