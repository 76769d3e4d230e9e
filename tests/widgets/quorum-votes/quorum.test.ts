import { expect, test } from 'vitest';
import {
  applyQuorumAction,
  initialQuorumState,
  runQuorumActionSequence,
  evenlySplitDesign,
  quorumHeadline,
  maxSequentialFailures,
  maxSimultaneousFailures,
  QUORUM_PRODUCTS,
  replayActionsOnDesign,
  activeSitesOf,
  explainQuorumPerSite,
  quorumSubheading,
  explainVoteTotals,
  evaluatedPartitionsOf,
  describeSitesLosingQuorum,
  type QuorumAction,
  type SiteLocation,
  type QuorumProductId,
  type QuorumState,
} from '#widgets/quorum-votes/index.ts';
import { Votes } from '#widgets/quorum-votes/widget.ts';

const off = (...numbers: number[]): QuorumAction[] =>
  numbers.map((number) => ({ kind: 'power', server: `NODE${number}`, isOn: false }));
const on = (...numbers: number[]): QuorumAction[] =>
  numbers.map((number) => ({ kind: 'power', server: `NODE${number}`, isOn: true }));
const lose = (site: 'first' | 'second'): QuorumAction => ({ kind: 'site', site, isOn: false });
const force = (site: SiteLocation): QuorumAction => ({ kind: 'force', site });
const noWitness: QuorumAction = { kind: 'witness', isOn: false };
const cut: QuorumAction = { kind: 'link', isCut: true };
const cutThird: QuorumAction = { kind: 'third-link', isCut: true };

/** Applies actions to a cluster, given either a node count or the site of each node. */
function stateAfter(
  servers: number | SiteLocation[],
  witness: SiteLocation | null,
  actions: readonly QuorumAction[],
  product: QuorumProductId,
): QuorumState {
  const design =
    typeof servers === 'number'
      ? evenlySplitDesign(servers, witness, product)
      : { servers, witness, product };
  return actions.reduce(applyQuorumAction, initialQuorumState(design));
}

/** Returns the numbers of the online nodes, or `tie` or `undocumented` if the result is uncertain. */
function onlineNodes(quorumState: QuorumState): string {
  const partitions = evaluatedPartitionsOf(quorumState);
  const uncertain = partitions.find(
    ({ verdict }) => verdict === 'tie' || verdict === 'undocumented',
  );
  if (uncertain) return uncertain.verdict;
  const online = partitions
    .filter(({ verdict }) => verdict === 'quorate')
    .flatMap((partition) => partition.servers);
  return online.map(({ id }) => id.replace('NODE', '')).join(' ');
}

type Case = [string, number | SiteLocation[], SiteLocation | null, QuorumAction[], string];

test.each<Case>([
  ['two nodes lose quorum when one fails', 2, null, off(2), ''],
  ['two nodes with a witness survive one node failure', 2, 'third', off(2), '1'],
  [
    'two nodes lose quorum when the witness and then a node fail',
    2,
    'third',
    [noWitness, ...off(2)],
    '',
  ],
  [
    'the active node stays online after a link failure if both nodes reach the witness',
    2,
    'third',
    [cut],
    '1',
  ],
  ['three nodes lose quorum when two fail one at a time', 3, null, off(3, 2), ''],
  ['four nodes with a witness survive two failures', 4, 'third', off(3, 4), '1 2'],
  ['five nodes survive two failures', 5, null, off(4, 5), '1 2 3'],
  ['eight nodes with a witness survive four failures', 8, 'third', off(5, 6, 7, 8), '1 2 3 4'],
  ['two nodes survive the loss of their witness', 2, 'third', [noWitness], '1 2'],
  [
    'three nodes lose quorum when all are isolated',
    ['first', 'second', 'third'],
    null,
    [cut, cutThird],
    '',
  ],
  ['the site with the witness stays online after a link failure', 4, 'second', [cut], '3 4'],
  [
    'forced quorum brings the second site online after the site with the witness is lost',
    4,
    'first',
    [lose('first'), force('second')],
    '3 4',
  ],
])(
  'the expected nodes stay online under Windows Server 2008 quorum rules: %s',
  (_, servers, witness, actions, expected) => {
    expect(onlineNodes(stateAfter(servers, witness, actions, 'windows-2008'))).toBe(expected);
  },
);

test.each<Case>([
  // One of the two nodes has no vote, and either node could be the one that crashes (Microsoft,
  // Understanding quorum).
  ['the result is unpredictable when one of two nodes crashes', 2, null, off(2), 'tie'],
  [
    'four nodes with a witness survive three failures, one at a time',
    4,
    'third',
    off(4, 3, 2),
    '1',
  ],
  [
    'four nodes with a witness do not survive three simultaneous failures',
    ['first', 'second', 'second', 'second'],
    'third',
    [lose('second')],
    '',
  ],
  [
    'the result is unpredictable when two of three nodes fail one at a time',
    3,
    null,
    off(3, 2),
    'tie',
  ],
  ['either site may survive when four nodes without a witness split evenly', 4, null, [cut], 'tie'],
  [
    'the result stays unknown if a node fails after an even split',
    4,
    null,
    [cut, ...off(1)],
    'tie',
  ],
  // With a witness, the total never falls below three votes (AskCore blog on dynamic witness).
  ['the last node stops when its witness fails', 2, 'third', [...off(2), noWitness], ''],
  // A failed witness loses its vote, and so does one node (Dizdarevic, dbi blog).
  [
    'either site may survive when four nodes split evenly after the witness fails',
    4,
    'third',
    [noWitness, cut],
    'tie',
  ],
  [
    'the result is unknown when the witness and then one of two nodes fail, because sources disagree',
    2,
    'third',
    [noWitness, ...off(2)],
    'undocumented',
  ],
  // Forced quorum ends as soon as there are enough votes again (Microsoft, Manage quorum).
  [
    'forced quorum ends when the majority returns, so a second loss stops the cluster',
    ['first', 'second', 'second'],
    null,
    [lose('second'), force('first'), ...on(2, 3), lose('second')],
    '',
  ],
  [
    'the result is unknown when all nodes fail and the first to fail returns',
    4,
    'third',
    [...off(4, 3, 2, 1), ...on(4)],
    'undocumented',
  ],
])(
  'the expected nodes stay online under the quorum rules of Windows Server 2012 R2 and later: %s',
  (_, servers, witness, actions, expected) => {
    expect(onlineNodes(stateAfter(servers, witness, actions, 'windows-today'))).toBe(expected);
  },
);

test.each<Case>([
  // The two-node cases follow the two_node option in the votequorum(5) manual page.
  ['one of two nodes stays online when the other fails', 2, null, off(2), '1'],
  ['either of two partitioned nodes may fence the other first', 2, null, [cut], 'tie'],
  ['after a full shutdown, one node waits for the other', 2, null, [...off(1, 2), ...on(1)], ''],
  [
    'after a full shutdown, the cluster starts once both nodes are back',
    2,
    null,
    [...off(1, 2), ...on(1, 2)],
    '1 2',
  ],
  ['both sites stop when four nodes split evenly', 4, null, [cut], ''],
  // With the ffsplit algorithm in qdevice(8), the larger partition gets the vote, and node number
  // breaks a tie if both partitions have nodes that had quorum, wherever the service ran.
  ['the quorum device votes for the larger partition', 4, 'third', [...off(1), cut], '3 4'],
  [
    'on a tie, the quorum device stays with the partition that had quorum',
    4,
    'third',
    [cut, lose('first'), ...on(1, 2)],
    '3 4',
  ],
  [
    'on a tie, the quorum device votes for the partition with the lowest node number',
    4,
    'third',
    [lose('first'), { kind: 'site', site: 'first', isOn: true }, cut],
    '1 2',
  ],
])(
  'the expected nodes stay online under Pacemaker quorum rules: %s',
  (_, servers, witness, actions, expected) => {
    expect(onlineNodes(stateAfter(servers, witness, actions, 'pacemaker'))).toBe(expected);
  },
);

// votequorum(5): without two_node, a cluster of two nodes needs both votes.
test('the explanation for a two-node Pacemaker cluster without a witness mentions the two_node option', () => {
  const majorityExplanation = (witness: SiteLocation | null): string | undefined =>
    explainVoteTotals(stateAfter(2, witness, off(2), 'pacemaker'))[1]?.why;
  expect(majorityExplanation(null)).toMatch(/“two_node” option.*Proxmox VE.*both nodes are needed/);
  expect(majorityExplanation('third')).not.toContain('two_node');
});

test('etcd has no witness, and MongoDB has at most seven voting members', () => {
  expect(onlineNodes(stateAfter(4, 'second', [cut], 'etcd'))).toBe('');
  expect(evaluatedPartitionsOf(stateAfter(8, null, [], 'mongodb'))[0]).toMatchObject({
    total: 7,
    needed: 4,
  });
  expect(evaluatedPartitionsOf(stateAfter(8, 'third', [], 'mongodb'))[0]).toMatchObject({
    total: 7,
    needed: 4,
  });
});

test('if both sites can reach the witness, its vote goes to the active site, even after a failover', () => {
  const moved: QuorumAction[] = [lose('first'), { kind: 'site', site: 'first', isOn: true }, cut];
  const quorumState = stateAfter(4, 'third', moved, 'windows-2008');
  expect(onlineNodes(quorumState)).toBe('3 4');
  expect(activeSitesOf(quorumState)).toEqual(['second']);
});

test('changing the design replays the same actions on the new cluster', () => {
  const first = stateAfter(4, 'second', [cut], 'windows-2008');
  expect(onlineNodes(replayActionsOnDesign(first, { ...first.design, witness: 'third' }))).toBe(
    '1 2',
  );
  expect(onlineNodes(replayActionsOnDesign(first, { ...first.design, product: 'etcd' }))).toBe('');
  expect(onlineNodes(replayActionsOnDesign(first, evenlySplitDesign(5, null, 'etcd')))).toBe(
    '1 2 3',
  );
});

test('votes never exceed the total, and at most one partition has quorum unless forced', () => {
  for (const product of Object.keys(QUORUM_PRODUCTS) as QuorumProductId[])
    for (const servers of [1, 2, 3, 4, 5, 6, 7, 8])
      for (const witness of [null, 'first', 'second', 'third'] as const)
        for (const failedNodes of [[], [1], [2], [1, 2], [4], [4, 3]]) {
          const partitions = evaluatedPartitionsOf(
            stateAfter(servers, witness, [...off(...failedNodes), cut], product),
          );
          expect(partitions.filter(({ verdict }) => verdict === 'quorate').length).toBeLessThan(2);
          for (const { votes, minVotes, total } of partitions) {
            expect(votes).toBeLessThanOrEqual(total);
            expect(minVotes).toBeGreaterThanOrEqual(0);
          }
        }
});

const COUNTS = [1, 2, 3, 4, 5, 6, 7, 8];

function toleratedFailures(product: QuorumProductId, hasWitness: boolean): number[] {
  return COUNTS.map((servers) => maxSequentialFailures({ servers, hasWitness, product }));
}

test('without a witness, an even number of nodes tolerates no more failures than the odd number below it', () => {
  expect(toleratedFailures('windows-2008', false)).toEqual([0, 0, 1, 1, 2, 2, 3, 3]);
  expect(toleratedFailures('windows-2008', true)).toEqual([0, 1, 1, 2, 2, 3, 3, 4]);
});

test('dynamic quorum tolerates more sequential failures but no more simultaneous ones', () => {
  expect(toleratedFailures('windows-today', false)).toEqual([0, 0, 1, 2, 3, 4, 5, 6]);
  expect(toleratedFailures('windows-today', true)).toEqual([0, 1, 2, 3, 4, 5, 6, 7]);
  const atOnce = COUNTS.map((servers) =>
    maxSimultaneousFailures({ servers, hasWitness: true, product: 'windows-today' }),
  );
  // The static fallback's table says that the simultaneous columns apply to Windows Server 2008.
  expect(atOnce).toEqual(toleratedFailures('windows-2008', true));
});

function explanationLines(
  witness: SiteLocation | null,
  actions: readonly QuorumAction[],
): string[] {
  const quorumState = actions.reduce(
    applyQuorumAction,
    initialQuorumState(evenlySplitDesign(4, witness, 'windows-2008')),
  );
  return [...explainVoteTotals(quorumState), ...explainQuorumPerSite(quorumState)].map(
    ({ number, text }) => (number ? `${number} ${text}` : text),
  );
}

test('the explanation lists the total, the majority and each site’s votes, in that order', () => {
  const totals = ['5 votes in total', '3 votes needed for quorum'];
  const power: QuorumAction = { kind: 'power', server: 'NODE1', isOn: true };
  expect(explanationLines('second', [power])).toEqual([
    ...totals,
    'First site (2 votes): has quorum',
    'Second site (3 votes): has quorum',
  ]);
  expect(explanationLines('second', [cut])).toEqual([
    ...totals,
    'First site (2 votes): no quorum',
    'Second site (3 votes): has quorum',
  ]);
});

test.each<[string, SiteLocation | null, QuorumAction[], RegExp]>([
  [
    'no other node is running',
    'second',
    [lose('second'), force('first')],
    /no other node is running/,
  ],
  ['the other partition is online', 'second', [cut, force('first')], /caused split-brain/],
  ['the other partition has stopped', null, [cut, force('first')], /unreachable nodes had stopped/],
])(
  'the explanation says whether forcing quorum was safe when %s',
  (_, witness, actions, expected) => {
    const quorumState = actions.reduce(
      applyQuorumAction,
      initialQuorumState(evenlySplitDesign(4, witness, 'windows-2008')),
    );
    expect(explainQuorumPerSite(quorumState)[0]?.why).toMatch(expected);
  },
);

test('the answer to the prediction question names the sites that lose quorum', () => {
  const answerFor = (witness: SiteLocation | null, product: QuorumProductId): string =>
    describeSitesLosingQuorum(
      applyQuorumAction(initialQuorumState(evenlySplitDesign(4, witness, product)), cut),
    );
  expect(answerFor('second', 'windows-2008')).toBe('First site');
  expect(answerFor('third', 'windows-2008')).toBe('Second site');
  expect(answerFor(null, 'windows-2008')).toBe('Both sites');
  expect(answerFor(null, 'windows-today')).toBe('The result cannot be predicted');
});

test.each([
  ['2 none windows-today lose-one-server', 'The outcome is unpredictable'],
  ['2 third windows-today lose-one-server', 'The second site keeps quorum'],
  ['4 third windows-today lose-the-first-site', 'The second site keeps quorum'],
  ['4 first windows-today lose-the-first-site', 'The cluster loses quorum'],
  ['4 first windows-today cut-the-link', 'The first site keeps quorum'],
  ['4 third windows-today lose-the-witness', 'The cluster keeps quorum without the witness'],
  ['4 third windows-today lose-three-servers', 'The second site keeps quorum'],
  ['4 third windows-2008 lose-three-servers', 'The cluster loses quorum'],
  ['4 second windows-today cut-force-and-mend', 'The forced first site keeps the service'],
  ['4 none patroni cut-the-link', 'The cluster loses quorum'],
])('the action link "%s" produces the headline "%s"', (sequence, headline) => {
  expect(quorumHeadline(runQuorumActionSequence(sequence))).toBe(headline);
});

test('after a failure, the summary shows the original vote count and the explanation adds the recalculated one', () => {
  const afterLinkCut = runQuorumActionSequence('4 second windows-today cut-the-link');
  expect(quorumSubheading(afterLinkCut)).toBe('Before recalculation: 3 of 5 votes, 3 needed');
  expect(explainVoteTotals(afterLinkCut).map(({ text }) => text)).toEqual([
    'votes before recalculation',
    'votes needed before recalculation',
  ]);
  expect(explainVoteTotals(afterLinkCut)[0]?.why).toMatch(
    /After recalculation, quorum requires 2 of 3 votes/,
  );
});

test('the Markdown export uses the quorum rules of the product that the "product" attribute names', () => {
  const markdownFor = (product?: QuorumProductId): string =>
    Votes.toMarkdown({
      name: 'Votes',
      attributes: { servers: '4', witness: 'none', caption: 'Four.', ...(product && { product }) },
      childrenMarkdown: '',
    });
  // With four votes and three needed, neither half has quorum. Dynamic quorum instead removes one
  // node's vote, and which node loses it cannot be predicted.
  expect(markdownFor('windows-2008')).toContain('The cluster loses quorum.');
  expect(markdownFor()).toContain('The outcome is unpredictable.');
  expect(markdownFor('windows-2008')).toContain(
    'For Windows Server 2008, the table shows how many node failures a cluster can survive.\n\n| Nodes |',
  );
});
