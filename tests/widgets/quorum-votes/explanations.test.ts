import { expect, test } from 'vitest';
import {
  applyQuorumAction,
  describeSitesLosingQuorum,
  describeVoters,
  evenlySplitDesign,
  explainQuorumPerSite,
  initialQuorumState,
  predictionAnswersFor,
  QUORUM_PRODUCTS,
  quorumHeadline,
  quorumSubheading,
  replayActionsOnDesign,
  type QuorumAction,
  type QuorumProductId,
  type SiteLocation,
} from '#widgets/quorum-votes/index.ts';

const SITES: readonly SiteLocation[] = ['first', 'second', 'third'];
const cut: QuorumAction = { kind: 'link', isCut: true };
const off = (node: number): QuorumAction => ({ kind: 'power', server: `NODE${node}`, isOn: false });
const stateAfter = (count: number, witness: SiteLocation | null, actions: QuorumAction[]) =>
  replayActionsOnDesign({ actions }, evenlySplitDesign(count, witness));

/** Returns every way to divide a number of nodes among some sites. */
function layoutsOf(count: number, [site, ...others] = SITES): SiteLocation[][] {
  if (site === undefined) return count === 0 ? [[]] : [];
  return Array.from({ length: count + 1 }, (_, nodesInSite) =>
    layoutsOf(count - nodesInSite, others).map((rest) => [
      ...Array.from({ length: nodesInSite }, () => site),
      ...rest,
    ]),
  ).flat();
}

test.each(Object.keys(QUORUM_PRODUCTS) as QuorumProductId[])(
  'the prediction question offers the correct answer for every %s cluster',
  (product) => {
    for (const servers of [1, 2, 3, 4, 5, 6, 7, 8].flatMap((count) => layoutsOf(count))) {
      for (const witness of [null, ...SITES]) {
        const healthy = initialQuorumState({ servers, witness, product });
        expect(Object.values(predictionAnswersFor(healthy))).toContain(
          describeSitesLosingQuorum(applyQuorumAction(healthy, cut)),
        );
      }
    }
  },
);

test('a tie is explained with DynamicWeight, and a later failure refers back to the tie', () => {
  const [tied] = explainQuorumPerSite(stateAfter(4, null, [cut]));
  expect(tied?.why).toMatch(/exactly half.*DynamicWeight/);
  const [later] = explainQuorumPerSite(stateAfter(4, null, [cut, off(1)]));
  expect(later?.why).toMatch(/earlier failure split the voting nodes exactly in half/);
});

test('the explanation names the site of a witness that votes for nodes in another site', () => {
  const [first, second] = explainQuorumPerSite(
    initialQuorumState({ servers: ['first', 'first'], witness: 'second', product: 'mongodb' }),
  );
  expect(first?.text).toBe('First site (3 votes): has quorum');
  expect(first?.why).toContain(
    '2 running nodes and also has the vote of the arbiter in the second site',
  );
  expect(second?.why).toBe(
    'This site has no nodes. The arbiter is still available, and its vote counts towards another site’s total.',
  );
});

test.each<[SiteLocation, QuorumAction[], RegExp]>([
  ['third', [], /all 5 votes, including the vote of the witness in the third site\.$/],
  [
    'third',
    [cut],
    /^This site has 2 running nodes and also has the vote of the witness in the third site/,
  ],
  ['second', [cut, off(2)], /^This site has 1 running node, but NODE1 cannot vote\. /],
  ['first', [off(1), off(2)], /powered off\.$/],
  [
    'first',
    [off(1), off(2), off(3)],
    /powered off\. The witness is still available, and its vote counts towards another/,
  ],
  ['first', [{ kind: 'site', site: 'first', isOn: false }], /powered off\.$/],
])('the first site’s explanation matches the diagram: witness %s, %j', (witness, actions, why) => {
  expect(explainQuorumPerSite(stateAfter(4, witness, actions))[0]?.why).toMatch(why);
});

const noWitness: QuorumAction = { kind: 'witness', isOn: false };

test.each<[number, SiteLocation | null, QuorumAction[], string | undefined]>([
  [4, 'third', [off(1)], 'NODE1. To keep the total odd, the witness loses its vote.'],
  [4, 'third', [off(1), off(2)], 'NODE2. To keep the total odd, the witness gets a vote.'],
  [4, 'second', [cut], 'NODE1 and NODE2.'],
  [4, 'third', [noWitness], 'the witness. To keep the total odd, one node loses its vote.'],
  [4, null, [off(1)], 'NODE1. Every remaining node now has a vote.'],
  [
    4,
    'first',
    [cut, off(1), { kind: 'link', isCut: false }],
    'NODE1. NODE3 and NODE4 can vote again. To keep the total odd, the witness loses its vote.',
  ],
  [3, 'third', [noWitness], undefined],
  [4, null, [], undefined],
])(
  'a recalculation names the votes that change: %i nodes, witness %s, %j',
  (count, witness, actions, changes) => {
    const text = describeVoters(stateAfter(count, witness, actions));
    const match =
      /recalculates the votes because (.*) can no longer vote(.*) (?:The total is still|After recalculation, quorum requires)/.exec(
        text,
      );
    expect(match?.slice(1).join('')).toBe(changes);
  },
);

test('an undocumented result is explained by whether the node still has a vote', () => {
  const stayed = stateAfter(2, 'third', [{ kind: 'third-link', isCut: true }, off(1)]);
  expect(explainQuorumPerSite(stayed)[1]?.why).toContain('Sources disagree');
  const restartedAlone = (count: number, witness: SiteLocation | null) =>
    explainQuorumPerSite(
      stateAfter(count, witness, [
        off(1),
        { kind: 'site', site: 'first', isOn: false },
        { kind: 'site', site: 'second', isOn: false },
        { kind: 'power', server: 'NODE1', isOn: true },
      ]),
    )[0]?.why;
  expect(restartedAlone(6, 'second')).toMatch(/lost their votes.*reach the witness/);
  expect(restartedAlone(5, null)).toMatch(/lost their votes.*restart the cluster\./);
});

test('connected sites show a range if either could have the node without a vote', () => {
  const headingsOf = (witness: SiteLocation | null) =>
    explainQuorumPerSite(stateAfter(4, witness, [])).map(({ text }) => text);
  expect(headingsOf(null)).toEqual([
    'First site (1–2 votes): has quorum',
    'Second site (1–2 votes): has quorum',
  ]);
  expect(headingsOf('third')[0]).toBe('First site (2 votes): has quorum');
});

test('a total of one vote is described in the singular', () => {
  const twoNodes = stateAfter(2, null, []);
  expect(quorumSubheading(twoNodes)).toBe('1 of 1 vote available, 1 needed');
  expect(explainQuorumPerSite(twoNodes)[0]?.why).toContain('has the cluster’s only vote');
  expect(quorumSubheading(stateAfter(1, null, [off(1)]))).toContain('1 of 1 vote in');
});

const force = (site: SiteLocation): QuorumAction => ({ kind: 'force', site });
const witnessPower = (isOn: boolean): QuorumAction => ({ kind: 'witness', isOn });

test.each<[SiteLocation | null, QuorumAction[]]>([
  [null, [cut, force('first'), force('second')]],
  [null, [cut, force('second'), force('first')]],
  ['second', [witnessPower(false), cut, force('first'), witnessPower(true)]],
])('reconnecting after a split-brain reports the lost writes (%#)', (witness, actions) => {
  const design = { ...evenlySplitDesign(4, witness), product: 'windows-2008' as const };
  const split = replayActionsOnDesign({ actions }, design);
  expect(quorumSubheading(split)).toContain('changes will be lost');
  const reconnected = applyQuorumAction(split, { kind: 'link', isCut: false });
  expect(quorumSubheading(reconnected)).toContain('is not merged');
});

test('the vote count is uncertain if the failed node might have been the one without a vote', () => {
  const state = stateAfter(4, null, [off(1)]);
  expect(quorumSubheading(state)).toBe('Before recalculation: 2 or 3 of 3 votes, 2 needed');
  expect(explainQuorumPerSite(state)[1]?.why).toContain('have at least 2 of the 3 votes');
});

test('the last running node of a larger cluster is not described as half of the cluster', () => {
  const [, second] = explainQuorumPerSite(stateAfter(4, null, [off(1), off(2), off(3)]));
  expect(second?.why).toMatch(
    /^Only one of the last two nodes had a vote\. NODE4 .* A clean shutdown of NODE3/,
  );
});

test('a site without quorum names its nodes that have lost their votes', () => {
  const [, second] = explainQuorumPerSite(stateAfter(4, 'third', [cut, off(1), off(2)]));
  expect(second?.why).toContain('but NODE3 and NODE4 cannot vote.');
});

test('two connected Pacemaker nodes in one site do not fence each other', () => {
  const [first] = explainQuorumPerSite(
    initialQuorumState({ servers: ['first', 'first'], witness: null, product: 'pacemaker' }),
  );
  expect(first?.why).not.toContain('fence');
});

test('if one of the last two voters fails, the result depends on which had the vote', () => {
  const on: QuorumAction = { kind: 'power', server: 'NODE3', isOn: true };
  const [first] = explainQuorumPerSite(stateAfter(3, null, [off(3), off(1), on]));
  expect(first?.why).toMatch(/removed the vote from one node \(NODE1 or NODE2\)\./);
});

test.each([
  ['third', true],
  ['first', false],
] as const)(
  'with the witness in the %s site, a contest for its vote is explained: %s',
  (site, isExplained) => {
    const [, secondSite] = explainQuorumPerSite(stateAfter(4, site, [cut]));
    expect(secondSite?.why.includes('Both sites can reach the witness')).toBe(isExplained);
  },
);

test.each<[SiteLocation[], SiteLocation, QuorumAction[], string]>([
  [['first', 'first', 'second', 'second'], 'third', [], 'All nodes are online and connected'],
  [['first', 'second', 'third'], 'third', [], 'All nodes are online and connected'],
  [
    ['first', 'first', 'second', 'second'],
    'third',
    [{ kind: 'third-link', isCut: true }],
    'The cluster keeps quorum without the witness',
  ],
  [['first', 'first'], 'second', [cut], 'The cluster keeps quorum without the witness'],
  [['first'], 'second', [cut, force('first')], 'The first site is running with forced quorum'],
])(
  'the headline says whether the nodes reach the witness: %j, witness %s, %j',
  (servers, witness, actions, headline) => {
    const product = servers.length === 1 ? 'windows-2008' : 'windows-today';
    expect(quorumHeadline(replayActionsOnDesign({ actions }, { servers, witness, product }))).toBe(
      headline,
    );
  },
);

test.each<[SiteLocation[], QuorumAction[], string]>([
  [
    ['first', 'first', 'second', 'second'],
    [cut, off(1), force('second')],
    'NODE3 and NODE4 run as a separate cluster. The original cluster kept quorum and no longer counts their votes.',
  ],
  [
    ['first', 'first', 'second'],
    [cut, force('second')],
    'NODE3 runs as a separate cluster. The original cluster kept quorum and no longer counts this node’s vote.',
  ],
  [
    ['first', 'first', 'second', 'third'],
    [cut, { kind: 'third-link', isCut: true }, force('second'), force('third')],
    'NODE3 and NODE4 run as separate clusters. The original cluster kept quorum and no longer counts their votes.',
  ],
])(
  'a split-brain names the nodes that are no longer counted: %j, %j',
  (servers, actions, ending) => {
    const state = replayActionsOnDesign(
      { actions },
      { servers, witness: 'first', product: 'windows-today' },
    );
    expect(describeVoters(state)).toContain(`Because you forced quorum, ${ending}`);
  },
);
