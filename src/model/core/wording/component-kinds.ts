import { describeList } from '#helpers';
import type { ClusterComponentKind } from '../scenario/components.ts';

/** The display names of the component kinds whose ID is not the standard term. */
const KIND_NAMES: Readonly<Partial<Record<ClusterComponentKind, string>>> = {
  feed: 'power feed',
  link: 'link between sites',
  cable: 'network cable',
  path: 'storage path',
  controller: 'storage controller',
  array: 'disk array',
  'storage-group': 'storage group',
  service: 'Replication service',
  'sql-server': 'SQL Server instance',
  database: 'DAG database',
  'database-copy': 'DAG database copy',
};

/** Names one or more kinds of component in a sentence: `a node or a SQL Server instance`. */
export function describeComponentKinds(kinds: readonly ClusterComponentKind[]): string {
  return describeList(
    kinds.map((kind) => `a ${KIND_NAMES[kind] ?? kind}`),
    'or',
  );
}
