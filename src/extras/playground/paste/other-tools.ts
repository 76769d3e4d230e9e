// Converts the node lists of other tools to the records of Get-ClusterNode and Get-ClusterQuorum.
import { unreadableLineError } from './lines.ts';
import type { Output, OutputRecord } from './records.ts';
import { DISK_WORDS, TRUNCATED, WITNESS_WORDS } from './vocabulary.ts';

type Values = Readonly<Record<string, string | undefined>>;

function convert(record: OutputRecord, cmdlet: string, values: Values): OutputRecord {
  const entries = Object.entries(values).flatMap(([key, value]) =>
    value === undefined ? [] : [[key, value] as const],
  );
  return { ...record, cmdlet, fields: new Map(entries) };
}

/** Converts a row of `cluster node`. */
function fromClusterExe(record: OutputRecord): Output | null {
  const { fields } = record;
  if (!fields.has('node') || !fields.has('nodeid') || fields.has('name')) return null;
  return [
    convert(record, 'get-clusternode', { name: fields.get('node'), state: fields.get('state') }),
  ];
}

const namesIn = (list: string): readonly string[] => list.match(/[^\s{},;]+/g) ?? [];

/** Converts one DAG in the output of `Get-DatabaseAvailabilityGroup`. */
function fromDag(record: OutputRecord): Output | null {
  const { fields, line } = record;
  const members = fields.get('memberservers') ?? fields.get('servers');
  const isDag =
    record.cmdlet === 'get-databaseavailabilitygroup' ||
    ['memberservers', 'operationalservers', 'witnessserver'].some((key) => fields.has(key));
  if (!isDag || members === undefined) return null;
  if (TRUNCATED.test(members) || members.startsWith('{') !== members.endsWith('}'))
    throw unreadableLineError(
      line,
      'The list of DAG members is truncated. Paste the output of Get-ClusterNode instead.',
    );
  // Exchange fills in OperationalServers only if the command has the -Status switch.
  const operational = fields.get('operationalservers') ?? '';
  const running = new Set(TRUNCATED.test(operational) ? [] : namesIn(operational.toLowerCase()));
  const stateOf = (name: string): string | undefined =>
    running.size > 0 && !running.has(name.toLowerCase()) ? 'not operational' : undefined;
  return [
    convert(record, 'get-databaseavailabilitygroup', { cluster: fields.get('name') }),
    ...namesIn(members).map((name) =>
      convert(record, 'get-clusternode', { name, state: stateOf(name) }),
    ),
  ];
}

/** The meanings of `member_type` and `member_state` in sys.dm_hadr_cluster_members, by value. */
const SQL_MEMBER_TYPES = ['cluster node', 'disk witness', 'file share witness', 'cloud witness'];
const SQL_MEMBER_STATES = ['Down', 'Up'];

/** Reads a column that holds a code or its description. A query can give either one either name. */
function sqlValueOf(
  { fields }: OutputRecord,
  column: string,
  meanings: readonly string[],
): string | undefined {
  const value = fields.get(`${column}desc`) ?? fields.get(column);
  if (value === undefined || /^null$/i.test(value)) return undefined;
  return /^\d+$/.test(value) ? meanings[Number(value)] : value.replaceAll('_', ' ');
}

/** Converts a row of sys.dm_hadr_cluster_members, which is a node or the witness. */
function fromSqlServer(record: OutputRecord): Output | null {
  const { fields } = record;
  const name = fields.get('membername');
  if (name === undefined || fields.has('networksubnetip')) return null;
  const type = sqlValueOf(record, 'membertype', SQL_MEMBER_TYPES);
  const state = sqlValueOf(record, 'memberstate', SQL_MEMBER_STATES);
  const isWitness =
    type === undefined
      ? name.includes(' ') &&
        (DISK_WORDS.test(name) || WITNESS_WORDS.some(([, words]) => words.test(name)))
      : /witness/i.test(type);
  if (isWitness)
    return [
      convert(record, 'get-clusterquorum', { quorumresource: name, quorumtype: type, state }),
    ];
  const nodeweight = fields.get('numberofquorumvotes')?.replace(/^null$/i, '');
  return [convert(record, 'get-clusternode', { name, state, nodeweight })];
}

/** Returns an output as the failover cluster cmdlets would print it. Throws `InputError`. */
export function asCmdletOutput(output: Output): Output {
  return output.flatMap(
    (record) => fromClusterExe(record) ?? fromDag(record) ?? fromSqlServer(record) ?? record,
  );
}
