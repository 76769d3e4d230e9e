// Clusters that the sites layout draws.
import { generate, type Shape, type SubjectCase } from './generate.ts';

const SHAPES: readonly Shape[] = [
  { design: 'scc', nodes: 3, feeds: 2 },
  { design: 'scc', nodes: 4, feeds: 2, switches: 3, sites: 2, hasLongNames: true },
  { design: 'scc', nodes: 6 },
  { design: 'ag', nodes: 2, switches: 2 },
  { design: 'ag', nodes: 3, feeds: 2, sites: 2, hasLongNames: true },
  { design: 'ag', nodes: 4, feeds: 2, switches: 2, sites: 2, hasLongNames: true },
  { design: 'ag', nodes: 5, feeds: 2, switches: 1 },
  { design: 'dag', nodes: 4, feeds: 2, switches: 2 },
  { design: 'dag', nodes: 4, feeds: 2, sites: 2, hasLongNames: true },
  { design: 'dag', nodes: 7, sites: 2 },
  { design: 'dag', nodes: 8, feeds: 2, switches: 2, sites: 2, hasLongNames: true },
];

const FOUR_REPLICAS: SubjectCase = {
  id: 'four-replicas',
  nodeCount: 4,
  scenario: {
    extends: 'ag-two-replicas',
    nodes: [
      { id: 'SQL1', name: 'LON-SQLPROD-01' },
      { id: 'SQL2', name: 'LON-SQLPROD-02' },
      { id: 'SQL3', name: 'MAN-SQLPROD-01' },
      { id: 'SQL4', name: 'MAN-SQLPROD-02' },
    ],
    replicas: [
      { node: 'SQL1' },
      { node: 'SQL2' },
      { node: 'SQL3', commits: 'asynchronous' },
      { node: 'SQL4', commits: 'asynchronous' },
    ],
    quorum: 'node-and-file-share-majority',
    witness: { id: 'share', name: 'File share', network: 'public' },
    sites: [
      { id: 'site-1', name: 'London', parts: ['SQL1', 'SQL2', 'share'] },
      { id: 'site-2', name: 'Manchester', parts: ['SQL3', 'SQL4'] },
    ],
  },
  moments: [
    {
      do: ['0s power-off SQL2'],
      at: '5s',
      focus: 'session timeout',
      labels: [String.raw`^5\ss left$`],
    },
  ],
};

const EIGHT_NODES: SubjectCase = {
  id: 'eight-nodes',
  nodeCount: 8,
  scenario: {
    extends: 'scc-base',
    feeds: ['A', 'B', 'C'].map((letter, index) => ({
      id: `feed-${index + 1}`,
      name: `Feed ${letter}`,
    })),
    switches: [1, 2, 3, 4].map((number) => ({
      id: `sw-${number}`,
      name: `Top-of-rack switch ${number}`,
      feeds: [`feed-${(number % 3) + 1}`],
    })),
    nodes: [1, 2, 3, 4, 5, 6, 7, 8].map((number) => ({
      id: `NODE${number}`,
      paths: 2,
      feeds: [`feed-${(number % 3) + 1}`],
    })),
    networks: [
      { id: 'public', switches: ['sw-1', 'sw-2'], teamed: true },
      { id: 'private', switches: ['sw-3', 'sw-4'] },
    ],
    storage: { feeds: ['feed-1', 'feed-2'], controllers: ['controller-a', 'controller-b'] },
  },
  moments: [{ do: ['0s fail feed-2'], focus: 'sw-4', labels: ['switch 4$'] }],
};

const THREE_NODES: SubjectCase = {
  ...generate({ design: 'scc', nodes: 3, feeds: 2, switches: 2, hasLongNames: true }),
  moments: [
    { do: ['0s cut switch-2'], focus: 'NODE1', labels: ['^Shared (disk )?array', 'PDU 1$'] },
  ],
};

const TWO_UPSES: SubjectCase = {
  id: 'two-upses',
  nodeCount: 3,
  scenario: {
    extends: 'ag-two-replicas',
    nodes: [
      { id: 'SQL1', name: 'HQ-SQL01', feeds: ['ups-a'] },
      { id: 'SQL2', name: 'HQ-SQL02', feeds: ['ups-b'] },
      { id: 'SQL3', name: 'WH-SQL03', subnet: 'warehouse' },
    ],
    feeds: [
      { id: 'ups-a', name: 'UPS A' },
      { id: 'ups-b', name: 'UPS B' },
    ],
    replicas: [{ node: 'SQL1' }, { node: 'SQL2' }, { node: 'SQL3', commits: 'asynchronous' }],
    sites: [
      { id: 'hq', name: 'Head office', parts: ['SQL1', 'SQL2'] },
      { id: 'wh', name: 'Warehouse', parts: ['SQL3'] },
    ],
  },
  moments: [
    { do: ['0s cut link', '12m fail ups-a'], focus: 'ups-a', labels: ['UPS B', 'No quorum'] },
    { do: ['0s cut link', '12m fail ups-a', '25m fail ups-b'], focus: 'vote' },
  ],
};

export const SITE_CASES: readonly SubjectCase[] = [
  ...SHAPES.map(generate),
  FOUR_REPLICAS,
  EIGHT_NODES,
  THREE_NODES,
  TWO_UPSES,
];
