import { expect, test } from 'vitest';
import { layOutStacks, runCostAt, type StackView } from '#presentation';
import { frameOf, runOf } from '../../components/support/diagram-frames.ts';

const bracketOf = (stack: StackView | undefined) =>
  stack?.bracket ? [stack.bracket.state, stack.bracket.count] : null;
const commitsOf = (...state: Parameters<typeof frameOf>) =>
  frameOf(...state).replicas?.replicas.map(({ stack }) => stack) ?? [];
const rowOf = (index: number, ...state: Parameters<typeof frameOf>) =>
  frameOf(...state).databases?.rows[index];
const logsOf = (...row: Parameters<typeof rowOf>) =>
  Object.entries(rowOf(...row)?.logs ?? {})
    .toSorted(([a], [b]) => a.localeCompare(b))
    .map(([, logs]) => logs?.stack);
const topOfHeld = (stack: StackView | undefined) =>
  stack?.bands.find(({ state }) => state === 'held')?.top;

// Microsoft, "Availability modes": the primary does not wait for an asynchronous replica.
test('only an asynchronous replica lacks confirmed commits in normal operation', () => {
  expect(commitsOf('ag-three-replicas').map(bracketOf)).toEqual([null, null, ['in-transit', null]]);
});

// Microsoft, "Availability modes": after the session timeout, the primary commits alone.
test('a write waits for a silent synchronous replica until the session times out', () => {
  const at = (time: string) =>
    frameOf('ag-silent-secondary', time, '0s hang-service SQL2.sql').replicas;
  expect(frameOf('ag-silent-secondary').replicas?.write).toBe('confirmed-after-reply');
  expect([at('5s')?.write, at('25s')?.write]).toEqual(['waiting', 'confirmed-at-once']);
  expect(at('6s')?.replicas[1]?.link).toMatchObject({ state: 'unanswered', remainingSeconds: 4 });
  expect(bracketOf(at('25s')?.replicas[1]?.stack)).toEqual(['missing', 750]);
});

test('a write that still waits after the session timeout shows the replica that it waits for', () => {
  const { write, replicas = [] } =
    frameOf('ag-three-replicas', '15s', '0s power-off SQL2').replicas ?? {};
  expect([write, replicas[1]?.link?.state]).toEqual(['waiting', 'unanswered']);
});

// Microsoft, "Perform a forced manual failover": resuming the old primary discards what only it has.
test('a forced failover’s loss is counted once, and stays after the old primary has given it up', () => {
  const actions = [
    '0s power-off SQL1',
    '0s power-off SQL2',
    '5m force-quorum SQL3',
    '6m force-failover SQL3.sql',
  ];
  const repairs = [
    '10m power-on SQL1',
    '10m power-on SQL2',
    '20m resume-copy SQL1.sql',
    '20m resume-copy SQL2.sql',
  ];
  const bracketsAt = (time: string) =>
    commitsOf('ag-three-replicas', time, ...actions, ...repairs).map(bracketOf);
  expect(bracketsAt('7m')).toEqual([
    ['only-here', null],
    ['only-here', null],
    ['lost', 50],
  ]);
  // The new primary is asynchronous, so its newest commits are always on their way.
  expect(bracketsAt('2h')).toEqual([
    ['in-transit', null],
    ['in-transit', null],
    ['lost', 50],
  ]);
});

test('a copy that catches up during a failover rises, and the others keep their height', () => {
  const topsAt = (time: string) => logsOf(0, 'dag', time, '0s fail DB1.MBX1').map(topOfHeld);
  const [failed, , successor] = topsAt('0s');
  expect(topsAt('11s')).toEqual([failed, successor, successor]);
});

test('a copy that stops keeps its height while the others rise', () => {
  const stacksAt = (time: string) => logsOf(1, 'dag', time, '0s power-off MBX3');
  const [early, late] = [stacksAt('1s'), stacksAt('1h')];
  expect(topOfHeld(late[2])).toBe(topOfHeld(early[2]));
  expect(late[1]?.level).toBeLessThan(early[1]?.level ?? 0);
});

test.each([
  ['a synchronous', 1],
  ['an asynchronous', 2],
])(
  '%s replica keeps its height each time that it stops, and rises as it catches up',
  (_, index) => {
    const sql = `SQL${index + 1}.sql`;
    const actions = [`1m hang-service ${sql}`, `5m wake ${sql}`, `20m hang-service ${sql}`];
    const topAt = (time: string) =>
      topOfHeld(commitsOf('ag-three-replicas', time, ...actions)[index]);
    const resting = topAt('0s') ?? 0;
    expect(['75s', '4m', '19m', '25m'].map(topAt)).toEqual([resting, resting, resting, resting]);
    expect(topAt('325s')).toBeLessThanOrEqual(resting);
  },
);

// Microsoft, "Failover and failover modes": an automatic failover to a synchronised replica loses no data.
test('commits made since a failover are newer than a stopped primary, and missing once it is back', () => {
  const replicaAt = (time: string) =>
    frameOf('ag-three-replicas', time, '0s hang SQL1', '10m wake SQL1').replicas?.replicas[0];
  expect(replicaAt('5m')?.stack.bracket?.state).toBe('newer');
  expect(replicaAt('680s')).toMatchObject({
    tone: 'pending',
    link: { from: 'SQL2', isCatchingUp: true },
    stack: { bracket: { state: 'missing' } },
  });
});

// Microsoft, "Perform a forced manual failover": a former primary that clients still reach causes a split-brain.
test('two primary replicas each have a branch, until the old one is suspended and resumed', () => {
  const actions = [
    '0s cut link',
    '10m force-quorum SQL3',
    '11m force-failover SQL3.sql',
    '15m mend link',
    '20m resume-copy SQL1.sql',
    '20m resume-copy SQL2.sql',
  ];
  const branchesAt = (time: string) =>
    commitsOf('replicas-in-two-sites', time, ...actions).map(
      ({ branch }) => branch?.bands[0]?.state,
    );
  expect(branchesAt('12m')).toEqual(['first-side', 'first-side', 'second-side']);
  expect(branchesAt('18m')).toEqual(['only-here', 'only-here', 'continued']);
  expect(branchesAt('30m')).toEqual([undefined, undefined, undefined]);
  // The sides keep their colours when the new one stops.
  actions.splice(3, 3, '13m power-off SQL3');
  expect(branchesAt('14m')).toEqual(['first-side', 'first-side', 'second-side']);
});

// Microsoft, Set-MailboxServer: GoodAvailability allows 6 missing logs.
test('the limit crosses the missing logs of a copy that may not mount, until the loss is accepted', () => {
  const actions = ['0s power-off MBX3', '5m fail DB4.MBX1', '10m accept-loss DB4.MBX2'];
  const refused = logsOf(3, 'dag', '6m', ...actions);
  expect(refused.map(bracketOf)).toEqual([
    ['only-here', 8],
    ['missing', 8],
    ['missing', 20],
  ]);
  expect(rowOf(3, 'dag', '6m', ...actions)?.line?.depth).toBe((refused[1]?.level ?? 0) + 6);
  expect(logsOf(3, 'dag', '20m', ...actions).map(bracketOf)).toEqual([
    ['only-here', null],
    ['lost', 8],
    null,
  ]);
  expect(rowOf(3, 'dag', '20m', ...actions)?.line).toBeNull();
});

test('each side of a split-brain has its own logs above the shared ones', () => {
  const off = ['0s power-off MBX1', '0s power-off MBX2', '0s fail share', '0s cut link'];
  const on = ['2h power-on MBX1', '2h power-on MBX2', '2h repair share'];
  const stacks = logsOf(0, 'dag-two-sites', '4h', ...off, '10m force-quorum MBX3 MBX4', ...on);
  expect(stacks.map((stack) => stack?.bands[0]?.state)).toEqual([
    'first-side',
    'first-side',
    'second-side',
    'second-side',
  ]);
  expect(stacks.flatMap((stack) => stack?.bracket?.state ?? [])).toEqual([
    'first-side',
    'second-side',
  ]);
  expect(new Set(stacks.map(topOfHeld)).size).toBe(1);
});

// Microsoft, "Database copies and log truncation": a suspended copy stops log truncation on the others.
test('a filling disk names the copy for which its logs are kept', () => {
  const row = rowOf(0, 'dag-late', '100h', '0s suspend-copy DB1.MBX2');
  expect(row?.logs['DB1.MBX1']?.disk?.keptFor).toBe('MBX2');
  expect(row?.line?.depth).toBe(topOfHeld(row?.logs['DB1.MBX2']?.stack));
});

// Exchange Team Blog, Lagged Database Copy Enhancements: play-down starts after 24 hours with too few copies.
test('a deletion enters a replay queue at the top, and leaves it early through automatic play-down', () => {
  const laggedAt = (time: string) =>
    rowOf(0, 'dag-late', time, '0s purge-mailbox DB1', '24h suspend-copy DB1.MBX2')?.logs[
      'DB1.MBX4'
    ];
  expect(laggedAt('1s')?.deletion).toBe(laggedAt('1s')?.stack.bracket?.top);
  expect(laggedAt('20h')?.deletion).toBeGreaterThan(1);
  expect(bracketOf(laggedAt('20h')?.stack)).toEqual(['queued', 40_320]);
  expect(bracketOf(laggedAt('72h')?.stack)).toBeNull();
});

test('a short band keeps the scale beside a long one, which is broken', () => {
  const lacking = (after: number) => {
    const gap = { state: 'missing', after, to: 9_025, text: '', isCounted: true } as const;
    const held = { state: 'held', after: -Infinity, to: after } as const;
    return { ranges: [held, gap], stoppedAt: after, bracket: gap };
  };
  const scale = { unit: 'commit', itemsPerSlip: 10, base: 4, room: 8 } as const;
  const { stacks } = layOutStacks(scale, [lacking(9_000), lacking(0)]);
  expect(stacks.map(({ bracket }) => bracket)).toMatchObject([
    { top: 0, bottom: 2.5, isBroken: false },
    { top: 0, bottom: 8, isBroken: true },
  ]);
});

// Microsoft, "Datacenter Activation Coordination mode": without DAC, an evicted site mounts its old copies.
test('a site that mounts without the other site’s mail is not reported as losing nothing', () => {
  const off = ['0s power-off MBX1', '0s power-off MBX2', '0s fail share', '0s cut link'];
  const swap = [
    '2h power-off MBX3',
    '2h power-off MBX4',
    '2h repair share',
    '2h power-on MBX1',
    '2h power-on MBX2',
  ];
  const { lost, atRisk } = runCostAt(
    runOf('dag-two-sites', ...off, '10m force-quorum MBX3 MBX4', ...swap),
  );
  expect(lost.hasDivergedMail || atRisk.hasDivergedMail).toBe(true);
});
