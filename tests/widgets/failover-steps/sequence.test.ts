import { expect, test } from 'vitest';
import { loadBuiltInScenario, findExercise, runTimedActions } from '#authoring';
import { planOf } from '#model';
import { arbitrationSequencesOf } from '#widgets/failover-steps/index.ts';
import { Sequence } from '#widgets/failover-steps/widget.ts';

function draw(scenario: string, ...actions: string[]) {
  const run = runTimedActions(planOf(loadBuiltInScenario(scenario)), actions);
  const sequences = arbitrationSequencesOf(run);
  const { lanes = [], requests = [] } = sequences.at(-1) ?? {};
  const timesOf = (kind: string, node: string): number[] =>
    requests
      .filter((request) => request.kind === kind && request.node === node)
      .map(({ at }) => at);
  return {
    events: run.execution.occurrences,
    sequences,
    lanes,
    requests,
    arbiter: lanes[1]?.spans ?? [],
    timesOf,
  };
}

// KB 309186: the owner renews every 3 s, and a challenger tries to reserve 7 s after its bus reset.
test('a running owner renews its reservation while the challenger waits', () => {
  const { events, lanes, arbiter, timesOf } = draw('scc-split', '0s cut private');
  const [reset = 0] = timesOf('quorum-challenged', 'NODE2');
  const renewed =
    events.find(({ kind, subject }) => kind === 'reservation-renewed' && subject === 'Q')?.at ?? 0;
  expect(lanes.map(({ name }) => name)).toEqual(['NODE1', 'Disk Q', 'NODE2']);
  expect(timesOf('renewal', 'NODE1')).toEqual(
    [-3, -2, -1, 0, 1, 2].map((count) => renewed + count * 3_000),
  );
  expect(arbiter).toMatchObject([
    { text: 'Reserved by NODE1', lock: 'held' },
    { text: 'Free', lock: 'open', from: reset, to: renewed },
    { text: 'Reserved by NODE1', lock: 'held' },
  ]);
  expect(timesOf('quorum-reserve-refused', 'NODE2')).toEqual([reset + 7_000]);
  expect(lanes[2]?.spans.at(-1)).toMatchObject({ tone: 'failed', from: reset + 7_000 });
});

test('a wait shorter than the renewal period is flagged, and the running owner’s renewal fails', () => {
  const scenario = loadBuiltInScenario('scc-arbitration');
  const parameters = { ...scenario.parameters, arbitrationReserveDelay: 1_000 };
  const [usual, short] = [scenario, { ...scenario, parameters }].map(
    (variant) => arbitrationSequencesOf(runTimedActions(planOf(variant), ['60.2s cut private']))[0],
  );
  expect([usual?.renewalNote?.tone, short?.renewalNote?.tone]).toEqual(['owner', 'pending']);
  expect(short?.requests.filter(({ kind }) => kind !== 'renewal')).toMatchObject([
    { kind: 'quorum-challenged', node: 'NODE2' },
    { kind: 'quorum-reserved', node: 'NODE2' },
    { kind: 'reservation-lost', node: 'NODE1' },
  ]);
});

test.each(['power-off', 'hang'])(
  'after %s, the owner does not renew and loses the disk',
  (verb) => {
    const { arbiter, timesOf } = draw('scc-split', `0s ${verb} NODE1`);
    const [reset = 0] = timesOf('quorum-challenged', 'NODE2');
    expect(timesOf('renewal', 'NODE1')).toEqual([]);
    expect(arbiter).toMatchObject([
      { text: 'Reserved by NODE1' },
      { text: 'Free', from: reset, to: reset + 7_000 },
      { text: 'Reserved by NODE2' },
    ]);
  },
);

test.each([
  ['witness-in-second-site', '0s cut link', 'Wins'],
  ['two-sites', '0s cut link', 'Defends'],
])('in %s after %s, only one node of the partition %s', (scenario, action, state) => {
  const { lanes } = draw(scenario, action);
  expect(lanes.filter(({ spans }) => spans.some(({ short }) => short === state))).toHaveLength(1);
});

test('a failed array gets no renewals', () => {
  const { arbiter, timesOf } = draw('scc-split', '0s fail array');
  expect(arbiter).toMatchObject([{ tone: 'failed' }]);
  expect(timesOf('renewal', 'NODE1')).toEqual([]);
});

test('a file share witness has a lane that shows its lock', () => {
  const { arbiter, timesOf } = draw('ccr', '0s power-off NODE1');
  expect(arbiter.at(-1)).toMatchObject({
    text: 'Locked by NODE2',
    from: timesOf('quorum-reserved', 'NODE2')[0],
  });
});

test.each([
  ['scc-split', [], 1],
  ['scc-split', ['0s cut private', '3s mend private'], 1],
  ['scc-split', ['0s move EXMBX NODE2', '2m cut private'], 2],
  ['two-sites', ['0s cut link'], 1],
])('the lanes of %s have no gaps after %j', (scenario, actions, count) => {
  const { sequences } = draw(scenario, ...actions);
  expect(sequences).toHaveLength(count);
  for (const { from, to, lanes } of sequences)
    for (const { spans } of lanes)
      expect([...spans.map((span) => span.from), to]).toEqual([
        from,
        ...spans.map((span) => span.to),
      ]);
});

test('the Markdown export lists the sequence with its times', () => {
  const usage = { name: 'Sequence', attributes: { scenario: 'scc-split' }, childrenMarkdown: '' };
  const markdown = Sequence.toMarkdown(usage, {
    builtIn: loadBuiltInScenario,
    exercise: findExercise,
    listed: (id) => [loadBuiltInScenario(id)],
  });
  expect(markdown).toContain('- 9.7 s, Disk Q: Free.');
});

// KB 309186: the reset travels over the bus to the disk, and one node at a time owns the quorum disk.
test('with the array down, a bus reset fails and only the owner starts with quorum', () => {
  const { lanes, requests } = draw('scc-split', '0s fail array');
  expect(requests.find(({ kind }) => kind === 'quorum-challenged')).toMatchObject({
    tone: 'failed',
  });
  expect([lanes[0]?.spans[0]?.text, lanes[2]?.spans[0]?.text]).toEqual(['Has quorum', 'Up']);
});

test.each([
  [['0s power-off NODE1', '2m power-on NODE1']],
  [['0s restart NODE1']],
  [['0s cut private', '30s mend private']],
  [['0s cut private', '10m mend private']],
  [['0s fail array', '5m repair array']],
])('after %j, the last sequence ends with both nodes in the cluster', (actions) => {
  const { lanes } = draw('scc-split', ...actions);
  expect(lanes.map(({ spans }) => spans.at(-1)?.tone)).toEqual(['online', 'owner', 'online']);
});
