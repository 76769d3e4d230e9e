import { expect, test } from 'vitest';
import { getById } from '#helpers';
import { loadScenario } from '#authoring';
import { endOf, execute, planOf, seededRandomIntegerBelow, worldAt, type Plan } from '#model';
import { buildShareLinkFragment, parseShareLink } from '#presentation';
import {
  applyQuorumAction,
  initialQuorumState,
  evenlySplitDesign,
  linkToFullSimulation,
  FULL_SIMULATION_SCENARIOS,
  activeSitesOf,
  MAIN_SITES,
  evaluatedPartitionsOf,
  type QuorumAction,
  type QuorumState,
} from '#widgets/quorum-votes/index.ts';

const dependsOnChance = (quorumState: QuorumState): boolean =>
  evaluatedPartitionsOf(quorumState).some(({ verdict }) => verdict === 'tie');

/** Returns the available actions. Testing one of the two nodes in each site is enough. */
function availableQuorumActions(quorumState: QuorumState): readonly QuorumAction[] {
  const { servers, isWitnessOn, isCut } = quorumState.cluster;
  const isRunning = (site: string): boolean =>
    servers.some((server) => server.isOn && server.site === site);
  const forceable = MAIN_SITES.filter((site) =>
    evaluatedPartitionsOf(quorumState).some(
      ({ verdict, servers: members }) =>
        verdict === 'no-quorum' && members.some((server) => server.site === site),
    ),
  );
  return [
    ...servers
      .filter(({ id }) => id === 'NODE1' || id === 'NODE3')
      .map(({ id, isOn }): QuorumAction => ({ kind: 'power', server: id, isOn: !isOn })),
    ...MAIN_SITES.map((site): QuorumAction => ({ kind: 'site', site, isOn: !isRunning(site) })),
    { kind: 'witness', isOn: !isWitnessOn },
    { kind: 'link', isCut: !isCut },
    ...forceable.map((site): QuorumAction => ({ kind: 'force', site })),
  ];
}

/** Simulates the run in a link, and returns the final running nodes and mailbox server owner. */
function endOfRun(plan: Plan, run: string): { running: readonly string[]; owner: string } {
  const parsed = parseShareLink(plan, `${plan.scenario.id}@${plan.scenario.version};${run}`);
  if (parsed.actions === null) throw new Error(parsed.error);
  const execution = execute({ plan, actions: parsed.actions });
  expect(execution.refusals, run).toEqual([]);
  expect(buildShareLinkFragment(execution.run, parsed.at)).toContain(run);
  const { nodes, groups } = worldAt(execution, endOf(execution));
  const running = nodes
    .filter(({ power, service }) => power.value === 'on' && service.value === 'running')
    .map(({ id }) => id);
  return { running, owner: getById(groups, 'EXMBX').owner.value };
}

const onlineNodesOf = (quorumState: QuorumState): readonly string[] =>
  evaluatedPartitionsOf(quorumState)
    .filter(({ verdict }) => verdict === 'quorate')
    .flatMap(({ servers }) => servers.map(({ id }) => id));

/** Applies seeded random failures and repairs, skipping any whose result cannot be predicted. */
function randomStateFrom(healthy: QuorumState, seed: number): QuorumState {
  let state = healthy;
  for (let step = 0; step < 3 + (seed % 6); step += 1) {
    const actions = availableQuorumActions(state).filter(({ kind }) => kind !== 'force');
    const action = actions[seededRandomIntegerBelow(actions.length, seed, 'action', step)];
    const next = action && applyQuorumAction(state, action);
    if (next && linkToFullSimulation(next)) state = next;
  }
  return state;
}

const RESTART_AND_CUT: readonly QuorumAction[] = [
  { kind: 'power', server: 'NODE4', isOn: false },
  { kind: 'power', server: 'NODE4', isOn: true },
  { kind: 'link', isCut: true },
];

const CASES = (['windows-today', 'windows-2008'] as const).flatMap((product) =>
  MAIN_SITES.map((witness) => ({
    product,
    witness,
    scenario: FULL_SIMULATION_SCENARIOS[product]?.[witness] ?? '',
  })),
);

test.each(CASES)(
  'the same nodes stay online in the linked full simulation: $product, witness in the $witness site',
  ({ product, witness, scenario }) => {
    const plan = planOf(loadScenario(scenario));
    const healthy = initialQuorumState(evenlySplitDesign(4, witness, product));
    const afterOneAction = availableQuorumActions(healthy).map((action) =>
      applyQuorumAction(healthy, action),
    );
    const afterTwoActions = afterOneAction.flatMap((state) =>
      availableQuorumActions(state).map((action) => applyQuorumAction(state, action)),
    );
    for (const quorumState of [...afterOneAction, ...afterTwoActions].filter(
      (state) => !dependsOnChance(state),
    )) {
      const link = linkToFullSimulation(quorumState);
      expect(link?.scenario).toBe(scenario);
      expect(endOfRun(plan, link?.run ?? '').running, link?.run).toEqual(
        onlineNodesOf(quorumState),
      );
    }
  },
);

test.each(CASES)(
  'the linked full simulation agrees after restarts and repairs: $product, witness in the $witness site',
  ({ product, witness, scenario }) => {
    const plan = planOf(loadScenario(scenario));
    const healthy = initialQuorumState(evenlySplitDesign(4, witness, product));
    const random = Array.from({ length: 24 }, (_, seed) => randomStateFrom(healthy, seed));
    for (const state of [RESTART_AND_CUT.reduce(applyQuorumAction, healthy), ...random]) {
      const run = linkToFullSimulation(state)?.run ?? '';
      expect(endOfRun(plan, run).running, run).toEqual(onlineNodesOf(state));
    }
  },
);

test.each(CASES)(
  'the site with forced quorum wins after reconnection in both simulations (event 5396): $product, witness in the $witness site',
  ({ product, witness, scenario }) => {
    const site = witness === 'first' ? 'second' : 'first';
    const quorumState = (
      [
        { kind: 'link', isCut: true },
        { kind: 'force', site },
        { kind: 'link', isCut: false },
      ] as const
    ).reduce(applyQuorumAction, initialQuorumState(evenlySplitDesign(4, witness, product)));
    expect(activeSitesOf(quorumState)).toEqual([site]);
    const plan = planOf(loadScenario(scenario));
    const run = linkToFullSimulation(quorumState)?.run ?? '';
    const { owner, running } = endOfRun(plan, run);
    expect(running).toEqual(['NODE1', 'NODE2', 'NODE3', 'NODE4']);
    expect(site === 'first' ? ['NODE1', 'NODE2'] : ['NODE3', 'NODE4']).toContain(owner);
  },
);

test('there is no link to the full simulation if no scenario matches or the surviving nodes cannot be predicted', () => {
  const loseWitnessAndSite: QuorumAction[] = [
    { kind: 'witness', isOn: false },
    { kind: 'site', site: 'second', isOn: false },
  ];
  expect(
    linkToFullSimulation(
      loseWitnessAndSite.reduce(
        applyQuorumAction,
        initialQuorumState(evenlySplitDesign(4, 'second')),
      ),
    ),
  ).toBeNull();
  const cut: QuorumAction = { kind: 'link', isCut: true };
  const design = evenlySplitDesign(4, 'second', 'windows-2008');
  expect(linkToFullSimulation(initialQuorumState(design))).toBeNull();
  for (const unsupportedDesign of [
    evenlySplitDesign(5, 'second', 'windows-2008'),
    evenlySplitDesign(4, 'third', 'windows-2008'),
    evenlySplitDesign(4, null, 'windows-2008'),
    evenlySplitDesign(4, 'second', 'etcd'),
    { ...design, servers: ['first', 'second', 'second', 'second'] as const },
  ])
    expect(
      linkToFullSimulation(applyQuorumAction(initialQuorumState(unsupportedDesign), cut)),
    ).toBeNull();
  const forced = [cut, { kind: 'force', site: 'first' } as const].reduce(
    applyQuorumAction,
    initialQuorumState(design),
  );
  expect(linkToFullSimulation(forced)).not.toBeNull();
  expect(
    linkToFullSimulation(applyQuorumAction(forced, { kind: 'site', site: 'first', isOn: false })),
  ).toBeNull();
});
