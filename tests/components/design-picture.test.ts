import { loadBuiltInScenario, builtInScenarioIds } from '#authoring';
import {
  bottomOf,
  layOutDesign,
  PICTURE_SIZE,
  rightOf,
} from '#components/shared/design-picture/layout.ts';
import { designOf, EXCHANGE_DESIGNS, type Design } from '#widgets/design-picture.ts';
import { passiveCopyBackupOf } from '#widgets/lcr-procedures/index.ts';
import { expect, test } from 'vitest';

const designNamed = (id: string): Design => designOf(loadBuiltInScenario(id));

test.each([
  ['one-server', [['active']], { hasOnlyBackup: true, hasSharedStorage: false }],
  ['lcr', [['active', 'passive']], { hasOnlyBackup: false, lag: undefined }],
  ['scc-two-nodes', [[], []], { hasSharedStorage: true }],
  ['ccr', [['active'], ['passive']], { hasSharedStorage: false, lag: undefined }],
  ['scr', [['active'], ['passive']], { lag: expect.stringMatching(/^24\sh$/) }],
  ['ag-three-replicas', [['active'], ['passive'], ['passive']], { hasSharedStorage: false }],
])('the design of %s has the scenario’s servers and copies', (id, copies, properties) => {
  const design = designNamed(id);
  expect(design.servers.map((server) => server.copies)).toEqual(copies);
  expect(design).toMatchObject(properties);
});

test('the four Exchange designs are drawn at one scale, and only SCR has two sites', () => {
  const layouts = EXCHANGE_DESIGNS.map(({ scenario }) => layOutDesign(designNamed(scenario)));
  expect(new Set(layouts.map(({ width }) => width))).toEqual(new Set([PICTURE_SIZE.width]));
  expect(layouts.map(({ sites }) => sites.length)).toEqual([0, 0, 0, 2]);
});

test('every built-in scenario fits its picture', () => {
  for (const id of builtInScenarioIds()) {
    const { width, servers, sites, sharedDisk } = layOutDesign(designNamed(id));
    const boxes = [...servers, ...sites].map(({ box }) => box).concat(sharedDisk ?? []);
    const isInside = boxes.every(
      (box) =>
        box.x > 0 && box.y > 0 && rightOf(box) < width && bottomOf(box) < PICTURE_SIZE.height,
    );
    expect(isInside, id).toBe(true);
  }
});

test('the backup of LCR’s passive copy reads disks M and F', () => {
  expect(passiveCopyBackupOf(loadBuiltInScenario('lcr'))).toMatchObject({
    active: ['L: Logs', 'E: Database'],
    passive: ['M: Logs', 'F: Database'],
  });
});
