import { expect, test } from 'vitest';
import { parseScenarioFile, runTry } from '#authoring';
import { seededRandomIntegerBelow, endOf, planOf, worldAt, type Plan } from '#model';
import {
  applyQuorumAction,
  initialQuorumState,
  evenlySplitDesign,
  evaluatedPartitionsOf,
  explainQuorumPerSite,
  type QuorumAction,
  type QuorumDesign,
  type SiteLocation,
  type QuorumState,
} from '#widgets/quorum-votes/index.ts';
import { runCount } from '../../model/support/run-count.ts';

/** Each site has an internal network and one network to each other site. */
const NETWORKS: Readonly<Record<SiteLocation, readonly string[]>> = {
  first: ['in-first', 'first-second', 'first-third'],
  second: ['in-second', 'first-second', 'second-third'],
  third: ['in-third', 'first-third', 'second-third'],
};

/**
 * Builds a scenario in which every node is attached to every network. The test then disconnects the
 * networks that a node's site lacks. A failed witness is retried before the next action.
 */
function scenarioYaml({ servers, witness, product }: QuorumDesign, isCut: boolean): string {
  const ids = servers.map((_, index) => `NODE${index + 1}`);
  // While the link is up, every node can reach the witness in any site.
  const network = isCut && witness && witness !== 'third' ? `in-${witness}` : 'outside';
  const internalNetworks = [...new Set(Object.values(NETWORKS).flat())];
  return `title: Votes
version: 1
subject: G
profile: windows-server-${product === 'windows-today' ? '2019' : '2008'}
seed: 1
start: 60s
parameters: { witnessRetryPeriod: 5m }
quorum: ${witness ? 'node-and-file-share-majority' : 'node-majority'}
nodes: [${ids.map((id) => `{ id: ${id} }`).join(', ')}]
networks:
${internalNetworks.map((id) => `  - { id: ${id}, role: internal }`).join('\n')}
  - { id: outside, role: client }
${witness ? `witness: { id: share, network: ${network} }` : ''}
storage: { id: array, disks: [{ id: D, letter: 'D:', holds: data }] }
groups: [{ id: G, owner: NODE1, resources: [{ id: app, type: generic }] }]`;
}

/** Translates a quorum action into one or more simulator actions. */
function actionsFor(quorumAction: QuorumAction): readonly string[] {
  switch (quorumAction.kind) {
    case 'power':
      return [`power-${quorumAction.isOn ? 'on' : 'off'} ${quorumAction.server}`];
    case 'link':
      return ['cut first-second'];
    case 'third-link':
      return ['cut first-third', 'cut second-third'];
    case 'witness':
      return [`${quorumAction.isOn ? 'repair' : 'fail'} share`];
    default:
      throw new Error(`unsupported quorum action: ${quorumAction.kind}`);
  }
}

/** Returns the nodes whose cluster service is running at the end. */
function runningNodesAfter(plan: Plan, actions: readonly string[]): string[] {
  const run = runTry(plan, { do: actions });
  const { nodes } = worldAt(run, endOf(run));
  return nodes
    .filter(({ power, service }) => power.value === 'on' && service.value === 'running')
    .map(({ id }) => id);
}

/** Returns the nodes that stay online in the full simulator, with ten minutes between actions. */
function onlineNodesInSimulator(design: QuorumDesign, actions: readonly QuorumAction[]): string[] {
  const isCut = actions.some(({ kind }) => kind === 'link');
  const plan = planOf(parseScenarioFile(scenarioYaml(design, isCut), 'votes.yaml'));
  const setupActions = design.servers.flatMap((site, index) =>
    plan.scenario.networks
      .filter(({ id }) => id !== 'outside' && !NETWORKS[site].includes(id))
      .map(({ id }) => `0s cut NODE${index + 1}.${id}`),
  );
  const timedActions = actions.flatMap((quorumAction, index) =>
    actionsFor(quorumAction).map((action) => `${1 + index * 10}m ${action}`),
  );
  return runningNodesAfter(plan, [...setupActions, ...timedActions]);
}

function onlineNodesByQuorum(design: QuorumDesign, actions: readonly QuorumAction[]): string[] {
  const partitions = evaluatedPartitionsOf(
    actions.reduce(applyQuorumAction, initialQuorumState(design)),
  );
  return partitions
    .filter(({ verdict }) => verdict === 'quorate')
    .flatMap(({ servers }) => servers.map(({ id }) => id));
}

const CUT: QuorumAction = { kind: 'link', isCut: true };
const CUT_THIRD: QuorumAction = { kind: 'third-link', isCut: true };
const off = (...numbers: number[]): QuorumAction[] =>
  numbers.map((number) => ({ kind: 'power', server: `NODE${number}`, isOn: false }));

const on = (...numbers: number[]): QuorumAction[] =>
  numbers.map((number) => ({ kind: 'power', server: `NODE${number}`, isOn: true }));

const PRODUCTS = ['windows-today', 'windows-2008'] as const;
const SIZES = [2, 3, 4, 5].flatMap((servers) =>
  ([null, 'first', 'second', 'third'] as const).map((witness) => ({ servers, witness })),
);

test.each(SIZES)(
  'the quorum calculation matches the full simulator: $servers nodes, witness $witness',
  ({ servers, witness }) => {
    const design = evenlySplitDesign(servers, witness, 'windows-2008');
    const lost = Array.from({ length: servers - 1 }, (_, index) => servers - index);
    const sequentialFailures = lost.map((_, index) => off(...lost.slice(0, index + 1)));
    const cases = [[], [CUT], [...off(1), CUT], [...off(servers), CUT], ...sequentialFailures];
    for (const actions of cases)
      expect(onlineNodesInSimulator(design, actions), JSON.stringify(actions)).toEqual(
        onlineNodesByQuorum(design, actions),
      );
  },
);

test.each<[string, SiteLocation[], SiteLocation | null, QuorumAction[]]>([
  ['all three sites are isolated', ['first', 'second', 'third'], null, [CUT_THIRD, CUT]],
  ['the third site reaches both others', ['first', 'second', 'third'], null, [CUT]],
  ['the third site joins the larger site', ['first', 'second', 'second', 'third'], null, [CUT]],
  ['the third site is isolated', ['first', 'first', 'second', 'third', 'third'], null, [CUT_THIRD]],
])(
  'with three sites, the quorum calculation matches the full simulator when %s',
  (_, servers, witness, actions) => {
    const design: QuorumDesign = { servers, witness, product: 'windows-2008' };
    expect(onlineNodesInSimulator(design, actions)).toEqual(onlineNodesByQuorum(design, actions));
  },
);

/** Returns the possible single power changes of a node or the witness, with the link up. */
function availablePowerActions({ cluster }: QuorumState): readonly QuorumAction[] {
  const { servers, witness, isWitnessOn } = cluster;
  return [
    ...servers.map(({ id, isOn }): QuorumAction => ({ kind: 'power', server: id, isOn: !isOn })),
    ...(witness ? [{ kind: 'witness', isOn: !isWitnessOn } as const] : []),
  ];
}

/** Returns seeded random failures and recoveries, stopping before any uncertain result. */
function randomActions(
  design: QuorumDesign,
  maxActions: number,
  seed: number,
): readonly QuorumAction[] {
  let quorumState = initialQuorumState(design);
  for (let step = 0; step < maxActions; step += 1) {
    const actions = availablePowerActions(quorumState);
    const next = applyQuorumAction(
      quorumState,
      actions[seededRandomIntegerBelow(actions.length, seed, 'deed', step)] as QuorumAction,
    );
    if (
      evaluatedPartitionsOf(next).some(
        ({ verdict }) => verdict === 'undocumented' || verdict === 'tie',
      )
    )
      break;
    quorumState = next;
  }
  return quorumState.actions;
}

test.each(PRODUCTS)(
  '%s: a node with an outdated configuration cannot form the cluster (KB 947713)',
  (product) => {
    const design = evenlySplitDesign(2, 'third', product);
    const cases = [
      [on(1), []],
      [on(2), ['NODE2']],
      [on(1, 2), ['NODE1', 'NODE2']],
    ] as const;
    for (const [restarts, online] of cases) {
      const actions = [...off(1, 2), ...restarts];
      expect(onlineNodesByQuorum(design, actions)).toEqual(online);
      expect(onlineNodesInSimulator(design, actions)).toEqual(online);
    }
    const blocked = [...off(1, 2), ...on(1)].reduce(applyQuorumAction, initialQuorumState(design));
    expect(explainQuorumPerSite(blocked)[0]?.why).toMatch(/NODE1 is outdated.*NODE2/);
    expect(
      onlineNodesByQuorum(design, [...blocked.actions, { kind: 'force', site: 'first' }]),
    ).toEqual(['NODE1']);
  },
);

test.each(
  SIZES.filter(({ witness }) => witness === null || witness === 'third').flatMap((size) =>
    PRODUCTS.map((product) => ({ ...size, product })),
  ),
)(
  '$product matches the full simulator after random failures and restarts: $servers nodes, witness $witness',
  ({ servers, witness, product }) => {
    const design = evenlySplitDesign(servers, witness, product);
    for (let seed = 1; seed <= runCount(16, 8); seed += 1) {
      const actions = randomActions(design, 3 + (seed % 8), seed);
      expect(onlineNodesInSimulator(design, actions), JSON.stringify(actions)).toEqual(
        onlineNodesByQuorum(design, actions),
      );
    }
  },
);

/** Builds a scenario with two sites, with the nodes split as in the quorum widget. */
function twoSiteScenario(servers: number, witness: SiteLocation | null): string {
  const ids = Array.from({ length: servers }, (_, index) => `NODE${index + 1}`);
  const inFirst = Math.ceil(servers / 2);
  const share = (site: SiteLocation): string[] => (witness === site ? ['share'] : []);
  const first = [...ids.slice(0, inFirst), ...share('first')];
  const second = [...ids.slice(inFirst), ...share('second')];
  return `title: Votes
version: 1
subject: G
profile: windows-server-2008
seed: 1
start: 60s
quorum: ${witness ? 'node-and-file-share-majority' : 'node-majority'}
nodes: [${ids.map((id) => `{ id: ${id} }`).join(', ')}]
networks: [{ id: private, role: internal }, { id: public, role: mixed }]
${witness ? 'witness: { id: share, network: public }' : ''}
sites: [{ id: first, parts: [${first.join(', ')}] }, { id: second, parts: [${second.join(', ')}] }]
storage: { id: array, disks: [{ id: D, letter: 'D:', holds: data }] }
groups: [{ id: G, owner: NODE1, resources: [{ id: app, type: generic }] }]`;
}

test.each(SIZES)(
  'the quorum calculation matches a two-site scenario in the full simulator: $servers nodes, witness $witness',
  ({ servers, witness }) => {
    const design = evenlySplitDesign(servers, witness, 'windows-2008');
    const plan = planOf(parseScenarioFile(twoSiteScenario(servers, witness), 'votes.yaml'));
    expect(runningNodesAfter(plan, ['0s cut link'])).toEqual(onlineNodesByQuorum(design, [CUT]));
    // The nodes fail simultaneously, so the votes are counted only once.
    for (let failedCount = 0; failedCount < servers; failedCount += 1) {
      const lost = off(...Array.from({ length: failedCount }, (_, index) => servers - index));
      const timedActions = lost.flatMap(actionsFor).map((action) => `0s ${action}`);
      expect(runningNodesAfter(plan, timedActions), timedActions.join()).toEqual(
        onlineNodesByQuorum(design, lost),
      );
    }
  },
);
