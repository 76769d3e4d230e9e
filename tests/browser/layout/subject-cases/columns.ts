// Clusters that the storage and replication layouts draw.
import { generate, type Shape, type SubjectCase } from './generate.ts';

const SHAPES: readonly Shape[] = [
  { design: 'scc', nodes: 2 },
  { design: 'scc', nodes: 2, feeds: 2, switches: 2 },
  { design: 'scc', nodes: 2, feeds: 3, switches: 3, hasLongNames: true },
  { design: 'scc', nodes: 3 },
  { design: 'scc', nodes: 4, hasLongNames: true },
  { design: 'ccr', nodes: 2, hasLongNames: true },
  { design: 'ccr', nodes: 2, feeds: 2, switches: 3, hasLongNames: true },
  { design: 'ccr', nodes: 2, feeds: 4, switches: 4 },
  { design: 'scr', nodes: 2, feeds: 2, switches: 1 },
  { design: 'lcr', nodes: 1, feeds: 2, switches: 2 },
];

const TWO_RACKS: SubjectCase = {
  id: 'two-racks',
  nodeCount: 2,
  scenario: {
    extends: 'scc-base',
    feeds: [
      { id: 'feed-1', name: 'Rack 1 PDU A' },
      { id: 'feed-2', name: 'Rack 1 PDU B' },
      { id: 'feed-3', name: 'Rack 2 PDU A' },
      { id: 'feed-4', name: 'Rack 2 PDU B' },
    ],
    switches: [
      { id: 'sw-1', name: 'Core switch 1', feeds: ['feed-1'] },
      { id: 'sw-2', name: 'Core switch 2', feeds: ['feed-2'] },
      { id: 'sw-3', name: 'Heartbeat switch 1', feeds: ['feed-3'] },
      { id: 'sw-4', name: 'Heartbeat switch 2', feeds: ['feed-4'] },
    ],
    nodes: [
      { id: 'NODE1', paths: 2, feeds: ['feed-1', 'feed-2'] },
      { id: 'NODE2', paths: 2, feeds: ['feed-3', 'feed-4'] },
    ],
    networks: [
      { id: 'public', switches: ['sw-1', 'sw-2'], teamed: true },
      { id: 'private', switches: ['sw-3', 'sw-4'] },
    ],
    storage: { feeds: ['feed-1', 'feed-4'], controllers: ['controller-a', 'controller-b'] },
  },
  moments: [
    { do: ['0s fail controller-a', '1m cut sw-3'], focus: 'controller-a' },
    {
      do: ['0s fail feed-1', '1m fail feed-2'],
      focus: 'feed-2',
      labels: ['Core switch 1', 'Core switch 2'],
    },
  ],
};

/** It has no mail, and two private networks. */
const FILE_SERVER: SubjectCase = {
  id: 'file-server',
  nodeCount: 2,
  scenario: {
    profile: 'windows-server-2003',
    subject: 'FILES',
    seed: 1,
    start: '1m',
    nodes: [
      { id: 'NODE1', paths: 2 },
      { id: 'NODE2', paths: 2 },
    ],
    networks: [
      { id: 'first', name: 'Crossover', role: 'internal' },
      { id: 'second', name: 'Backup network', role: 'internal' },
      { id: 'public', name: 'Public network', role: 'mixed' },
    ],
    storage: {
      id: 'array',
      disks: [
        { id: 'Q', letter: 'Q:', holds: 'quorum' },
        { id: 'E', letter: 'E:', holds: 'data' },
      ],
      controllers: ['SP-A', 'SP-B'],
    },
    groups: [
      {
        id: 'FILES',
        owner: 'NODE1',
        resources: [
          { id: 'disk-Q', type: 'physical-disk', disk: 'Q' },
          { id: 'disk-E', type: 'physical-disk', disk: 'E' },
          { id: 'address', type: 'ip-address', network: 'public', address: '10.0.0.50' },
        ],
      },
    ],
  },
  moments: [
    { do: ['0s cut first', '0s cut second'], focus: 'NODE2' },
    { do: ['0s fail array'], focus: 'SP-A' },
  ],
};

export const COLUMN_CASES: readonly SubjectCase[] = [
  ...SHAPES.map(generate),
  { ...generate({ design: 'scc', nodes: 2, feeds: 2, switches: 1 }), detail: 'first' },
  TWO_RACKS,
  FILE_SERVER,
];
