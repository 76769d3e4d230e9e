import { expect, test } from 'vitest';
import { loadBuiltInScenario, runTimedActions } from '#authoring';
import { planOf, type Parameters } from '#model';
import { contestCasesOf, describeContests } from '#widgets/failover-steps/index.ts';

function casesOf(actions: string[], change: Partial<Parameters> = {}, name = 'scc-arbitration') {
  const scenario = loadBuiltInScenario(name);
  const plan = planOf({ ...scenario, parameters: { ...scenario.parameters, ...change } });
  return contestCasesOf(runTimedActions(plan, actions), planOf(scenario));
}

// KB 309186: the owner renews every 3 s, and a challenger tries to reserve 7 s after its bus reset.
test('a live owner locks the disk again during the wait, and a dead one leaves it free', () => {
  const { contests: [alive, dead] = [], current } = casesOf([]) ?? {};
  const [renewal = 0, ...later] = alive?.renewals.map(({ at }) => at).filter((at) => at > 0) ?? [];
  expect(current).toBeNull();
  expect(later).toEqual([renewal + 3_000, renewal + 6_000]);
  expect(alive).toMatchObject({
    outcome: 'kept',
    wait: 7_000,
    states: [{ lock: 'owner' }, { lock: 'open', from: 0, to: renewal }, { lock: 'owner' }],
  });
  expect(dead).toMatchObject({
    outcome: 'taken',
    renewals: [],
    states: [{ lock: 'stale' }, { lock: 'open', from: 0, to: 7_000 }, { lock: 'challenger' }],
  });
});

test('a wait below the renewal period is lost or won by chance, on an unchanged scale', () => {
  const renewal = casesOf([])?.contests[0].renewals.find(({ at }) => at > 0)?.at ?? 0;
  const results = [renewal - 1, renewal, 2_999, 3_000].map(
    (arbitrationReserveDelay) => casesOf([], { arbitrationReserveDelay })?.contests ?? [],
  );
  expect(results.map(([alive]) => alive?.outcome)).toEqual(['stolen', 'lucky', 'lucky', 'kept']);
  expect(results[0]?.[0]?.renewals.at(-1)).toEqual({ at: renewal, hasFailed: true });
  for (const [, dead] of results)
    expect(dead).toMatchObject({ outcome: 'taken', longestWait: 8_000 });
});

test('the scale and the description follow an author’s timings', () => {
  const cases = casesOf([], { arbitrationReserveDelay: 12_000, reservationRenewalPeriod: 5_000 });
  expect(cases?.contests).toMatchObject([
    { outcome: 'kept', longestWait: 16_000 },
    { outcome: 'taken', longestWait: 16_000 },
  ]);
  expect(cases && describeContests(cases)).toMatch(/5 s.*12 s/);
});

test.each([
  [['0s cut private'], 0, 'up', 'kept'],
  [['5s power-off NODE1'], 1, 'down', 'taken'],
  [['0s hang NODE1'], 0, 'hung', 'taken'],
  [['0s hang NODE1', '12s wake NODE1'], 0, 'hung', 'kept'],
])('%j takes the place of case %i, whose owner is %s: %s', (actions, row, system, outcome) => {
  const cases = casesOf(actions);
  expect(cases?.current).toMatchObject({ system, outcome });
  expect(cases?.contests[row]).toBe(cases?.current);
});

test.each([
  ['the owner is not challenged', ['0s power-off NODE2']],
  ['the disk is unreachable', ['0s fail array']],
  ['the owner has no network, and gives way', ['0s cut NODE1.private', '0s cut NODE1.public']],
  ['the owner dies during the wait', ['0s cut private', '10.5s power-off NODE1']],
  ['the owner loses its storage path', ['0s cut private', '12s cut NODE1.path-1']],
  ['the owner is starting', ['0s power-off NODE1', '3s power-on NODE1']],
])('a run has no cases if %s', (_, actions) => {
  expect(casesOf(actions)).toBeNull();
});

test.each([
  ['a witness', 'ccr'],
  ['only one contest', 'scc-two-nodes'],
  ['a live owner in both runs', 'scc-split'],
])('a scenario with %s has no cases', (_, name) => {
  expect(casesOf([], {}, name)).toBeNull();
});
