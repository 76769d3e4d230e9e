// Generates a scenario from the shape of a cluster, with a paragraph for each kind of part that can fail.
import type { DetailLevel } from '#presentation';

/** A paragraph, and what its figure must show. */
export interface Moment {
  /** The timed actions of its run. The last word of each is the ID of a part that has failed. */
  readonly do: readonly string[];
  readonly focus: string;
  /** Defaults to the end of the run. */
  readonly at?: string;
  /** Patterns for labels that must also be readable. */
  readonly labels?: readonly string[];
}

export interface SubjectCase {
  readonly id: string;
  readonly nodeCount: number;
  readonly detail?: DetailLevel;
  readonly scenario: Readonly<Record<string, unknown>>;
  readonly moments: readonly Moment[];
}

const DESIGNS = {
  'one-server': { nodes: ['SERVER1'], disk: 'E' },
  lcr: { nodes: ['SERVER1'], disk: 'L' },
  scr: { nodes: ['SERVER1', 'STANDBY'], disk: 'E-2' },
  ccr: { prefix: 'NODE', disk: 'E-2', hasPrivateNetwork: true },
  scc: { prefix: 'NODE', disk: 'E', hasPrivateNetwork: true, base: 'scc-base' },
  ag: { prefix: 'SQL', base: 'ag-two-replicas' },
  dag: { prefix: 'MBX', disk: 'DB1.MBX1', network: 'network' },
} as const satisfies Record<string, Design>;

interface Design {
  /** The scenario to extend, if it is not named after the design. */
  readonly base?: string;
  /** The IDs of its servers, or the prefix of any number of them. */
  readonly nodes?: readonly string[];
  readonly prefix?: string;
  readonly disk?: string;
  readonly network?: string;
  readonly hasPrivateNetwork?: boolean;
}

export interface Shape {
  readonly design: keyof typeof DESIGNS;
  readonly nodes: number;
  readonly feeds?: number;
  /** The first two are in the clients' network, and any others in the private one. */
  readonly switches?: number;
  readonly sites?: 2;
  readonly hasLongNames?: true;
}

const numbered = (prefix: string, count = 0): string[] =>
  Array.from({ length: count }, (_, index) => `${prefix}${index + 1}`);

function partsOf(shape: Shape) {
  const design: Design = DESIGNS[shape.design];
  const { sites, nodes: count } = shape;
  return {
    design,
    nodes: design.nodes ?? numbered(design.prefix ?? '', count),
    feeds: numbered('feed-', shape.feeds),
    switches: numbered('switch-', shape.switches),
    network: design.network ?? 'public',
    hasWitness: count % 2 === 0 && (shape.design !== 'scc' || sites) && shape.design !== 'scr',
  };
}

function designKeysOf(shape: Shape, nodes: readonly string[]): object {
  const places = nodes.map((node) => ({ node }));
  if (shape.design === 'ag')
    return {
      replicas: places.map((place, index) =>
        index < 2 ? place : { ...place, commits: 'asynchronous' },
      ),
    };
  if (shape.design === 'dag')
    return {
      databases: numbered('DB', 4).map((id, index) => ({
        id,
        copies: [...places, ...places].slice(index, index + Math.min(4, nodes.length)),
      })),
    };
  if (shape.design !== 'scc') return {};
  const feeds = numbered('feed-', shape.feeds).slice(0, 2);
  return {
    ...(shape.sites && { profile: 'windows-server-2008', quorum: 'node-majority' }),
    storage: {
      controllers: ['controller-a', 'controller-b'],
      ...(feeds.length > 0 && { feeds }),
      ...(shape.sites && { disks: [{ id: 'Q', holds: 'data' }] }),
    },
  };
}

function scenarioOf(shape: Shape): SubjectCase['scenario'] {
  const { design, nodes, feeds, switches, network, hasWitness } = partsOf(shape);
  const nameOf = (short: string, long: string, index: number): string =>
    `${shape.hasLongNames ? long : short}${index + 1}`;
  const poweredAt = (index: number): object =>
    feeds.length > 0 ? { feeds: [feeds[index % feeds.length]] } : {};
  const half = Math.ceil(nodes.length / 2);
  const networks = [
    { id: network, switches: switches.slice(0, 2), teamed: switches.length > 1 },
    { id: 'private', switches: switches.slice(2) },
  ];
  return {
    extends: design.base ?? shape.design,
    nodes: nodes.map((id, index) => ({
      id,
      ...(shape.hasLongNames && { name: nameOf('', 'LON-PRD-MAIL-0', index) }),
      ...(shape.design === 'scc' && { paths: 2 }),
      ...poweredAt(index),
    })),
    feeds: feeds.map((id, index) => ({ id, name: nameOf('Feed ', 'Rack 12 PDU ', index) })),
    switches: switches.map((id, index) => ({
      id,
      name: nameOf('Switch ', 'Core switch ', index),
      ...poweredAt(index),
    })),
    networks: networks.filter((candidate) => candidate.switches.length > 0),
    ...designKeysOf(shape, nodes),
    ...(hasWitness && {
      quorum: 'node-and-file-share-majority',
      witness: { id: 'share', name: 'File share', network },
    }),
    ...(shape.sites && {
      sites: [
        {
          id: 'site-1',
          name: 'London',
          parts: [...nodes.slice(0, half), ...(hasWitness ? ['share'] : [])],
        },
        { id: 'site-2', name: 'Manchester', parts: nodes.slice(half) },
      ],
    }),
  };
}

/** Where it can, a paragraph is about one part while a distant one has also failed. */
function momentsOf(shape: Shape): Moment[] {
  const { design, nodes, feeds, switches, hasWitness } = partsOf(shape);
  const [first = '', last = first] = [nodes[0], nodes.at(-1)];
  const [feed, device] = [feeds.at(-1), switches.at(-1)];
  const moments: (Moment | false | '' | undefined)[] = [
    { do: [`0s power-off ${last}`], focus: first },
    design.disk && { do: [`0s fail ${design.disk}`], focus: last },
    feed && { do: [`0s fail ${feed}`], focus: feed },
    device && { do: [`0s cut ${device}`], focus: switches[0] ?? device },
    shape.design === 'scc' && { do: ['0s fail controller-b'], focus: 'controller-a' },
    design.hasPrivateNetwork && { do: ['0s cut private'], focus: 'heartbeat' },
    hasWitness && { do: ['0s fail share'], focus: 'witness' },
    shape.sites && { do: ['0s cut link'], focus: 'vote' },
    shape.design === 'dag' && { do: [`0s power-off ${last}`], focus: 'DB1' },
    shape.design === 'dag' && { do: ['0s fail DB2.MBX2'], focus: 'DB1', labels: ['^DB2$'] },
    shape.design === 'dag' && shape.sites && { do: ['0s cut link'], focus: 'members' },
    shape.design === 'ag' && { do: ['0s power-off SQL2'], at: '5s', focus: 'session timeout' },
    shape.design === 'ag' &&
      device &&
      nodes.length <= 4 && {
        do: [`0s cut ${device}`],
        focus: 'commit path, SQL1',
        labels: ['^reply$'],
      },
    shape.design === 'ag' && { do: [`0s hang ${first}`], at: '5s', focus: 'lease' },
  ];
  return moments.filter((moment) => typeof moment === 'object');
}

export function generate(shape: Shape): SubjectCase {
  const extras = (['feeds', 'switches', 'sites'] as const).flatMap((key) =>
    shape[key] ? `${shape[key]}-${key}` : [],
  );
  return {
    id: [shape.design, shape.nodes, ...extras, ...(shape.hasLongNames ? ['long'] : [])].join('-'),
    nodeCount: shape.nodes,
    scenario: scenarioOf(shape),
    moments: momentsOf(shape),
  };
}
