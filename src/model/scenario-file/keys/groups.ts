import * as v from 'valibot';
import { START_FAULT_NAMES } from '../../hardware/startup-faults/definitions.ts';
import {
  strictMappingSchema,
  durationSchema,
  durationInRangeSchema,
  failbackSchema,
  idSchema,
  optionalIdListSchema,
  nonEmptyListSchema,
  optional,
  oneOf,
  nonEmptyTextSchema,
  wholeNumberSchema,
  booleanSchema,
} from '../value-schemas.ts';
import { failoverPolicySchema } from '../failover-policies.ts';
import { idAndNameSchemaEntries } from './hardware.ts';

const stepDurationSchema = optional(durationInRangeSchema(1, 86_400_000));

const startFailureSchema = strictMappingSchema('a start failure', {
  reason: [
    oneOf(START_FAULT_NAMES),
    'Why the resource fails to start. The valid values depend on the resource type. A network name accepts "object-deleted" or "no-rights". An IP address accepts "taken" (already in use). A service accepts "fails" or "hangs".',
  ],
  on: [
    optionalIdListSchema('node'),
    'The IDs or names of the nodes on which the resource fails to start. Defaults to all nodes.',
  ],
});

const resourceSchema = strictMappingSchema('a resource', {
  ...idAndNameSchemaEntries,
  id: [idSchema, 'The resource ID, which is used in actions and messages.'],
  type: [
    oneOf([
      'physical-disk',
      'ip-address',
      'network-name',
      'system-attendant',
      'information-store',
      'mailbox-database',
      'availability-group',
      'generic',
    ]),
    'The resource type: "physical-disk", "ip-address", "network-name", "system-attendant", "information-store", "mailbox-database", "availability-group" or "generic".',
  ],
  'depends-on': [
    optionalIdListSchema('resource'),
    'The IDs of the resources that must be online before this resource can start. They must be in the same group.',
  ],
  'depends-on-any': [
    optionalIdListSchema('resource'),
    'A list of resource IDs. At least one of the listed resources must be online before this resource can start. If all of them must be online, use "depends-on" instead. Requires Windows Server 2008 or later.',
  ],
  'possible-owners': [
    optionalIdListSchema('node'),
    'The IDs or names of the nodes that can host the resource. Defaults to all nodes. If "depends-on-any" gives a network name one IP address in each subnet, list the nodes of that address’s subnet. An address that is named after a subnet or site defaults to its nodes.',
  ],
  'affects-group': [
    optional(booleanSchema),
    'Set to true to fail over the group if the resource cannot be restarted. The default comes from the "databaseAffectsGroup" parameter for mailbox databases, and from "exchangeServicesAffectGroup" for Exchange services. For other resources, the default is true.',
  ],
  restart: [
    optional(booleanSchema),
    'Set to false to leave the resource in the failed state instead of restarting it.',
  ],
  'restart-threshold': [
    failoverPolicySchema('restart-threshold'),
    'The number of restarts allowed within "restart-period" before the group fails over.',
  ],
  'restart-period': [
    failoverPolicySchema('restart-period'),
    'How long each failure counts towards the resource’s restart limit. Specify a duration, such as 15m.',
  ],
  'retry-period': [
    failoverPolicySchema('retry-period'),
    'How long the cluster waits before it retries a failed resource. Specify a duration, such as 1h. The value cannot be less than "restart-period". To turn off retries, use the special value 4294967295ms.',
  ],
  'pending-timeout': [
    failoverPolicySchema('pending-timeout'),
    'How long the cluster waits for a resource to report progress while the resource is coming online or going offline. Specify a duration, such as 3m.',
  ],
  'looks-alive': [
    failoverPolicySchema('looks-alive'),
    'The interval between basic health checks (LooksAlive). Specify a duration, such as 5s.',
  ],
  'is-alive': [
    failoverPolicySchema('is-alive'),
    'The interval between thorough health checks (IsAlive). Specify a duration, such as 1m.',
  ],
  disk: [optional(idSchema), 'The ID of the disk. Applies only to "physical-disk" resources.'],
  disks: [
    optionalIdListSchema('disk'),
    'The IDs of the disks that hold the database files. Defaults to the disks that the database depends on. Applies only to "mailbox-database" resources.',
  ],
  network: [
    optional(idSchema),
    'The ID of the network that the IP address belongs to. Applies only to "ip-address" resources.',
  ],
  address: [
    optional(
      v.pipe(
        nonEmptyTextSchema,
        v.ipv4(
          ({ input }) => `"${input}" is not a valid IPv4 address; use an address such as 10.0.0.50`,
        ),
      ),
    ),
    'The IPv4 address, such as 10.0.0.50. Applies only to "ip-address" resources.',
  ],
  refuses: [
    optional(startFailureSchema),
    'The type of fault that prevents the resource from restarting.',
  ],
  online: [
    stepDurationSchema,
    'The time that the resource takes to come online. Applies only to "generic" resources.',
  ],
  offline: [
    stepDurationSchema,
    'The time that the resource takes to go offline. Applies only to "generic" resources.',
  ],
});

export const groupSchema = strictMappingSchema('a group', {
  ...idAndNameSchemaEntries,
  owner: [idSchema, 'The node that owns the group when the scenario starts.'],
  'preferred-owners': [
    optionalIdListSchema('node'),
    'The IDs or names of the preferred owner nodes, in order of preference.',
  ],
  failback: [
    optional(failbackSchema),
    'Controls when the group fails back to a preferred owner. Specify "prevent" (the default), "immediate" or a range of hours, such as "22-5" for 22:00 to 05:00.',
  ],
  'anti-affinity': [
    optional(nonEmptyTextSchema),
    'The anti-affinity class of the group. Where possible, the cluster keeps groups of the same class on different nodes. Mailbox servers use the class "exchange".',
  ],
  'failover-threshold': [
    failoverPolicySchema('failover-threshold'),
    'The maximum number of times that the group can fail over within "failover-period". After this limit is reached, another failure leaves the group in the failed state.',
  ],
  'failover-period': [
    failoverPolicySchema('failover-period'),
    'The period during which failovers are counted towards the group’s failover limit. Specify a duration, such as 6h.',
  ],
  resources: [nonEmptyListSchema('resources', resourceSchema), 'The resources in the group.'],
});

export const storageGroupSchema = strictMappingSchema('a storage group', {
  id: [idSchema, 'The storage group ID to use in actions, such as SG1.'],
  name: [optional(nonEmptyTextSchema), 'The display name of the storage group.'],
  database: [
    idSchema,
    'The ID of the mailbox database. This database must be the only one in the resource group that the "subject" key specifies.',
  ],
  server: [
    optional(idSchema),
    'The cluster node that stores the passive copy. The disks for the copy must not be shared with other nodes. If you omit this key, both copies are on the same server.',
  ],
  disks: [
    nonEmptyListSchema('disk IDs', idSchema),
    'The IDs of the disks for the passive copy: one for the database and one for the logs.',
  ],
});

const databaseCopySchema = strictMappingSchema('a database copy', {
  node: [
    idSchema,
    'The server that hosts the copy. In actions, refer to the copy as DATABASE.NODE, such as DB1.MBX1.',
  ],
  lacks: [
    optional(wholeNumberSchema(0, 1_000)),
    'The number of logs that the copy is missing when the scenario starts.',
  ],
  lag: [
    optional(durationSchema),
    'The replay lag: how long the copy waits before it replays each log. Specify a duration, such as 7d.',
  ],
  blocked: [
    optional(booleanSchema),
    'Set to true to prevent Active Manager from mounting the copy automatically.',
  ],
});

export const databaseSchema = strictMappingSchema('a database', {
  id: [idSchema, 'The database ID to use in actions, such as DB1.'],
  copies: [
    nonEmptyListSchema('copies', databaseCopySchema),
    'The copies of the database, in order of activation preference. The first copy is mounted when the scenario starts.',
  ],
});

export const replicaSchema = strictMappingSchema('a replica', {
  node: [
    idSchema,
    'The node that hosts the replica. In actions, refer to the node’s SQL Server instance as NODE.sql, such as SQL1.sql.',
  ],
  commits: [
    optional(oneOf(['synchronous', 'asynchronous'])),
    'The availability mode: "synchronous" (the default) or "asynchronous". In synchronous mode, the primary replica waits for this replica before it commits a transaction.',
  ],
  failover: [
    optional(oneOf(['automatic', 'manual'])),
    'The failover mode: "automatic" or "manual". For automatic failover, both this replica and the primary replica must be set to "automatic". Asynchronous replicas support only manual failover.',
  ],
});
