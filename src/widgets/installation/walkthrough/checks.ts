import { capitalised, getById } from '#helpers';
import type { ResolvedResource } from '#model';
import type { InspectedCluster } from '../../checks.ts';
import { formatList, formatTable } from '../../command-output.ts';
import { mailboxServerStatus, ownerOfGroup, resourceStatesOf } from '../../group-status.ts';

/** One line of a resource's name. A long name wraps at spaces, so that the table fits on a phone. */
const NAME_LINE = /\S.{0,12}(?= |$)|\S+/g;

const isDatabase = ({ type }: ResolvedResource): boolean => type === 'mailbox-database';

const clusterNameOf = ({ plan }: InspectedCluster, resource: ResolvedResource): string =>
  isDatabase(resource)
    ? `First Storage Group/Mailbox Database (${plan.mainGroup.name})`
    : resource.name;

const isDisk = ({ type }: ResolvedResource): boolean => type === 'physical-disk';

/** Prints resources as `cluster res` does. States follow TechNet cc785087. */
function resourceTable(
  cluster: InspectedCluster,
  isListed: (resource: ResolvedResource) => boolean,
): string {
  const rows = cluster.plan.allGroups.flatMap((group) =>
    resourceStatesOf(cluster, group)
      .filter(isListed)
      .flatMap((resource) => {
        const [name = '', ...rest] = clusterNameOf(cluster, resource).match(NAME_LINE) ?? [];
        const status = resource.state.split('-').map(capitalised).join(' ');
        return [
          [name, group.name, ownerOfGroup(cluster, group), status],
          ...rest.map((line) => [` ${line}`]),
        ];
      }),
  );
  return formatTable(['Resource', 'Group', 'Node', 'Status'], rows);
}

/** The rows of `cluster res` for the disks and the database. */
export const listResources = (cluster: InspectedCluster): string =>
  resourceTable(cluster, (resource) => isDatabase(resource) || isDisk(resource));

/** The disks in the output of `cluster res /listdep` for the database. */
export function listDependencies(cluster: InspectedCluster): string {
  const { dependsOn = [] } = cluster.plan.mainGroup.resources.find(isDatabase) ?? {};
  return resourceTable(cluster, (resource) => isDisk(resource) && dependsOn.includes(resource.id));
}

/** The mailbox server's status, with the resource names that Setup gives. */
export const installedServerStatus = (cluster: InspectedCluster): string =>
  mailboxServerStatus(cluster, (resource) => clusterNameOf(cluster, resource));

/** `Get-StorageGroup | Format-List LogFolderPath`. The logs are on the database's last disk. */
export function logFolderPath({ plan: { mainGroup, scenario } }: InspectedCluster): string {
  const disk = mainGroup.resources.find(isDatabase)?.disks?.at(-1) ?? '';
  return formatList({
    LogFolderPath: `${getById(scenario.disks, disk).letter}\\${mainGroup.name}`,
  });
}
