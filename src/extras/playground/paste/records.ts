// Divides pasted text into commands, their outputs and lines that are neither.
import { RecordReader, type Line, type TextItem } from '#text-tables';
import { CLUSTER_VOCABULARY, keyOf } from './vocabulary.ts';

/** One object in a table or list. */
interface Row {
  /** The values by lower-case English property name. A table row has an entry for every column. */
  readonly fields: Map<string, string>;
  /** The object's first line. */
  readonly line: Line;
}

/** One object in the output. */
export interface OutputRecord extends Row {
  /** The command that printed the object, or an empty string. */
  readonly command: string;
  /** The last `Get-` cmdlet in the command, in lower case, or an empty string. */
  readonly cmdlet: string;
}

/** The objects in one table or list. */
export type Output = readonly OutputRecord[];

/** Reads the number that a command such as `(Get-Cluster).WitnessDynamicWeight` prints. */
function readNumber(line: Line, command = ''): Row | undefined {
  const property = /^\s*\d+$/.test(line.text) ? /\)\.(\w+)$/.exec(command)?.[1] : undefined;
  return property === undefined
    ? undefined
    : { line, fields: new Map([[keyOf(property), line.text.trim()]]) };
}

/** Adds an object to a list, or to the list's last object if a stray empty line has divided it. */
function addObject(list: Row[], object: Row): void {
  const current = list.at(-1)?.fields;
  const previous = list.at(-2)?.fields;
  // All objects in a list have the same properties.
  const isComplete =
    current?.size === previous?.size &&
    [...(current?.keys() ?? [])].every((key) => previous?.has(key));
  if (!current || isComplete || [...object.fields.keys()].some((key) => current.has(key)))
    list.push(object);
  else for (const [key, value] of object.fields) current.set(key, value);
}

/** The commands that were entered together, and the tables and lists that follow them. */
interface Batch {
  readonly commands: string[];
  readonly blocks: Row[][];
}

const cmdletOf = (command: string): string =>
  command
    .toLowerCase()
    .match(/get-[a-z]+/g)
    ?.at(-1) ?? '';

/** Pairs each block with its command: in order if their numbers agree, or else with the last command. */
function outputsOf({ commands, blocks }: Batch): readonly Output[] {
  const queries = commands
    .flatMap((line) => line.split(';'))
    .filter((command) => cmdletOf(command) !== '');
  const last = commands.at(-1) ?? '';
  // An earlier Get-ClusterNode may have printed any of the blocks, so their columns must decide.
  const isAmbiguous =
    cmdletOf(last) !== 'get-clusternode' && queries.map(cmdletOf).includes('get-clusternode');
  return blocks.map((rows, index) => {
    const query = queries.length === blocks.length ? queries[index] : undefined;
    const command = query ?? last;
    const cmdlet = query === undefined && isAmbiguous ? '' : cmdletOf(command);
    return rows.map(({ line, fields }) => ({ line, fields, command, cmdlet }));
  });
}

export function readOutputs(lines: readonly string[]): {
  readonly outputs: readonly Output[];
  readonly unread: readonly Line[];
} {
  let batch: Batch = { commands: [], blocks: [] };
  const batches = [batch];
  const unread: Line[] = [];
  let previous: TextItem['kind'] | undefined;
  const reader = new RecordReader(CLUSTER_VOCABULARY, (item) => {
    const [line] = item.lines;
    const isNewKind = item.kind !== previous;
    previous = item.kind;
    if (item.kind === 'command') {
      if (isNewKind) batches.push((batch = { commands: [], blocks: [] }));
      batch.commands.push(line.text);
    } else if (item.kind === 'text') {
      const row = readNumber(line, batch.commands.at(-1));
      if (row) batch.blocks.push([row]);
      else unread.push(line);
    } else if (item.kind === 'headings' || (item.kind === 'object' && isNewKind))
      batch.blocks.push([]);
    if (!('fields' in item)) return;
    const block = batch.blocks.at(-1) ?? [];
    const row = { line, fields: new Map(item.fields.map(({ key, value }) => [key, value])) };
    if (item.kind === 'object') addObject(block, row);
    else block.push(row);
  });
  for (const line of lines) reader.addLine(line);
  reader.flush();
  return { outputs: batches.flatMap(outputsOf), unread };
}
