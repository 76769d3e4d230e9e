// Checks each picture of the comparison against its result.
import { expect, test } from 'vitest';
import { loadBuiltInScenario } from '#authoring';
import { describeDuration, HOUR } from '#model';
import {
  DESIGN_IDS,
  FAULT_IDS,
  compareFailures,
  faultScenarioOf,
  lessonOf,
  outcomeOf,
  type DesignOutcome,
  type FaultId,
} from '#widgets/design-comparison/index.ts';

const outcomesOf = (fault: FaultId): readonly DesignOutcome[] =>
  DESIGN_IDS.map((design) => outcomeOf(design, fault, loadBuiltInScenario));

test.each(FAULT_IDS)('the pictures of %s have the parts of their scenarios', (fault) => {
  for (const { design, state } of outcomesOf(fault)) {
    const { nodes, copies } = loadBuiltInScenario(faultScenarioOf(design));
    expect([state.servers.length, state.disks.length]).toEqual([nodes.length, copies.length + 1]);
  }
});

test.each(FAULT_IDS)(
  'after %s, users are served only by an automatic recovery or a copy',
  (fault) => {
    for (const { design, cell, state } of outcomesOf(fault)) {
      const isServed =
        cell.kind === 'computed'
          ? ['', 'move', 'activate-copy'].includes(cell.lastVerb)
          : cell.recovery !== 'never';
      expect(state.servers.includes('active'), design).toBe(isServed);
    }
  },
);

test.each<[FaultId, RegExp]>([
  ['server-without-power', /^no-power/],
  ['server-hangs', /^frozen/],
  ['store-crashes', /^store-down intact$|^active in-use$/],
  ['network-cable', /^no-network/],
  ['storage-cable', /^no-storage| cable-cut$/],
  ['database-disk', / failed$/],
  ['both-disks', / both-failed$/],
  ['array-away', / offline$/],
  ['damaged-page', / corrupt$/],
  ['site-lost', /^lost lost$/],
  ['mailbox-purged', /^active purged$/],
])('%s shows on the first server or disk, unless the cluster has fixed it', (fault, parts) => {
  for (const { design, state } of outcomesOf(fault))
    expect(`${state.servers[0]} ${state.disks[0]}`, design).toMatch(parts);
});

test.each<[FaultId, string]>([
  ['server-without-power', 'scc ccr scr'],
  ['server-hangs', 'scc ccr'],
  ['store-crashes', 'scc ccr'],
  ['network-cable', 'scc ccr scr'],
  ['storage-cable', 'lcr scc ccr scr'],
  ['database-disk', 'lcr ccr scr'],
  ['both-disks', 'lcr ccr scr'],
  ['array-away', 'lcr ccr scr'],
  ['damaged-page', 'lcr ccr scr'],
  ['site-lost', 'ccr scr'],
  ['mailbox-purged', 'scr'],
])('the lesson of %s relies on the protection of %s', (fault, designs) => {
  const protectedOutcomes = outcomesOf(fault).filter(({ isProtected }) => isProtected);
  expect(protectedOutcomes.map(({ design }) => design).join(' ')).toBe(designs);
});

// Walther, "Exchange Queue & A": CCR survives the loss of a site only with a node at another site.
test('a side-by-side figure loses both CCR nodes with their site', () => {
  const comparisons = compareFailures(['ccr', 'scr'], loadBuiltInScenario);
  const [ccr, scr] = comparisons.find(({ id }) => id === 'site-lost')?.outcomes ?? [];
  expect(ccr).toMatchObject({
    cell: { recovery: 'never' },
    state: { sites: ['lost'], servers: ['lost', 'lost'], disks: ['lost', 'lost'] },
  });
  expect(scr?.state.servers).toEqual(['lost', 'active']);
});

test('after a corrupt page, activating SCR takes about as long as a restore', () => {
  const times = outcomesOf('damaged-page').map(({ cell }) =>
    cell.kind === 'computed' ? cell.downtimeMs : 0,
  );
  expect((times.at(-1) ?? 0) / (times[0] ?? 0)).toBeCloseTo(1, 1);
});

// Microsoft, "Activate a lagged mailbox database copy": replay must stop before the unwanted change.
test('a purged mailbox is extracted, and SCR warns against activation', () => {
  const outcomes = outcomesOf('mailbox-purged');
  for (const { cell } of outcomes) expect(cell.text).toMatch(/^Extract/);
  expect(outcomes.at(-1)?.reason).toMatch(/not activate/);
  expect(outcomes[0]?.cell.lossText).toMatch(/needs the logs/);
});

test('a downtime of an hour or more reads as it does in the player', () => {
  const cells = FAULT_IDS.flatMap(outcomesOf).flatMap(({ cell }) =>
    cell.kind === 'computed' && cell.downtimeMs >= HOUR ? cell : [],
  );
  expect(cells.map(({ text }) => text)).toEqual(
    cells.map(({ downtimeMs }) => describeDuration(downtimeMs)),
  );
});

test('the manual restart of a standalone Information Store is marked as an assumption', () => {
  expect(lessonOf('store-crashes', DESIGN_IDS)).toContain('assumed');
});
