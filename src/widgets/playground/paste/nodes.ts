import type { ReplicaMode } from '../cluster.ts';
import { InputError, quoted } from '../input-error.ts';
import { checkNodeCount, checkNodeName } from '../validate.ts';
import type { OutputRecord } from './records.ts';
import { NETWORK_NAME, NODE_IS_UP } from './vocabulary.ts';

/** A node found in pasted output. A property is absent if the output does not state it. */
export interface FoundNode {
  readonly name: string;
  /** The node's state, if it is anything other than Up. */
  readonly unusualState?: string;
  readonly hasVote?: boolean;
  readonly hasDynamicVote?: boolean;
  readonly replica?: ReplicaMode;
}

/** The properties of other cluster objects that also have a name and a state. */
const OTHER_OBJECT_KEYS = [
  'ownernode',
  'ownergroup',
  'group',
  'resourcetype',
  'role',
  'network',
  'node',
  'address',
  'metric',
];

function isNodeRecord({ fields, cmdlet }: OutputRecord): boolean {
  const name = fields.get('name');
  if (name === undefined) return false;
  if (fields.has('nodeweight') || fields.has('dynamicweight')) return true;
  if (cmdlet === 'get-clusterfaultdomain' || fields.has('parentname'))
    return fields.get('type') === 'Node';
  if (OTHER_OBJECT_KEYS.some((key) => fields.has(key)) || NETWORK_NAME.test(name)) return false;
  if (cmdlet === 'get-clusternode')
    return fields.has('state') || fields.size === 1 || fields.has('id');
  return cmdlet === '' && fields.has('state');
}

/** Removes a DNS suffix or a SQL Server instance name. */
const hostNameOf = (name: string): string => name.split(/[.\\]/)[0] ?? '';

function unreadableLineError({ line }: OutputRecord, problem: string): InputError {
  return new InputError(
    `Line ${line.number} could not be read: ${quoted(line.text.trim())}. ${problem}`,
  );
}

function parseWeight(record: OutputRecord, property: string): boolean | undefined {
  const value = record.fields.get(property.toLowerCase());
  if (value === undefined) return undefined;
  if (value === '0' || value === '1') return value === '1';
  throw unreadableLineError(
    record,
    `${property} must be 0 or 1. Check that the whole line was copied.`,
  );
}

function nodeFrom(record: OutputRecord): FoundNode {
  const rawName = record.fields.get('name') ?? '';
  if (/\.{3}|…/.test(rawName))
    throw unreadableLineError(
      record,
      'The node name is truncated. Run the command again with “| Format-List” at the end, and paste the new output.',
    );
  const state = record.fields.get('state');
  if (state === '' || rawName === '')
    throw unreadableLineError(
      record,
      'The name or state of a node is missing. Paste the whole table, without any other text.',
    );
  const name = /^[\w-]+(?:\.[\w-]+)+$/.test(rawName) ? hostNameOf(rawName) : rawName;
  try {
    checkNodeName(name);
  } catch (error) {
    throw error instanceof InputError ? unreadableLineError(record, error.message) : error;
  }
  const hasDynamicVote = parseWeight(record, 'DynamicWeight');
  // A node that votes now must have a weight, even if the output leaves that column out.
  const hasVote = parseWeight(record, 'NodeWeight') ?? (hasDynamicVote || undefined);
  return {
    name,
    ...(state !== undefined && !NODE_IS_UP.test(state) && { unusualState: state }),
    ...(hasVote !== undefined && { hasVote }),
    ...(hasDynamicVote !== undefined && { hasDynamicVote }),
  };
}

/** Reads a replica's mode from the output of `Get-SqlAvailabilityReplica` or similar. */
function replicaModeIn({ fields }: OutputRecord): ReplicaMode | undefined {
  const commit = fields.get('availabilitymode') ?? '';
  const failover = fields.get('failovermode') ?? '';
  if (/^async/i.test(commit)) return 'async';
  if (!/^sync/i.test(commit)) return undefined;
  return /^auto/i.test(failover) ? 'automatic' : /^manual/i.test(failover) ? 'manual' : undefined;
}

/** Lists the nodes, and merges the records about each one. Throws `InputError`. */
export function findNodes(records: readonly OutputRecord[]): readonly FoundNode[] {
  const nodes = new Map<string, FoundNode>();
  for (const node of records.filter(isNodeRecord).map(nodeFrom)) {
    const key = node.name.toLowerCase();
    nodes.set(key, { ...nodes.get(key), ...node });
  }
  if (nodes.size === 0)
    throw new InputError(
      'The pasted text does not contain a list of nodes. Paste the output of Get-ClusterNode, including its column headings.',
    );
  checkNodeCount(nodes.size);
  for (const record of records) {
    const key = hostNameOf(record.fields.get('name') ?? '').toLowerCase();
    const [node, replica] = [nodes.get(key), replicaModeIn(record)];
    if (node && replica) nodes.set(key, { ...node, replica });
  }
  return [...nodes.values()];
}
