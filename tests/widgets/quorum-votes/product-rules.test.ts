import { expect, test } from 'vitest';
import { readProductComparison } from '#authoring';
import {
  activeNodesOf,
  canForceQuorum,
  explainQuorumPerSite,
  explainVoteTotals,
  failureToleranceTable,
  parseQuorumRun,
  quorumHeadline,
  quorumSubheading,
  siteStatusOf,
  stateOfRun,
  type QuorumState,
} from '#widgets/quorum-votes/index.ts';

/** Applies actions, written as in a share link, to a cluster that is split evenly between sites. */
function stateAfter(product: string, count: number, witness: string, actions: string): QuorumState {
  const nodes = Array.from({ length: count }, (_, index) =>
    index < count / 2 ? 'first' : 'second',
  );
  const run = parseQuorumRun(
    `${product};nodes=${nodes.join()};witness=${witness};do=${actions};step=${actions.split(',').length}`,
  );
  if (run === null) throw new Error(`invalid actions: ${actions}`);
  return stateOfRun(run);
}

/** Returns the headline, the status of each site and the explanation, one item per line. */
const textOf = (state: QuorumState): string =>
  [
    quorumHeadline(state),
    quorumSubheading(state),
    siteStatusOf(state, 'first'),
    siteStatusOf(state, 'second'),
    ...[...explainVoteTotals(state), ...explainQuorumPerSite(state)].flatMap(({ text, why }) => [
      text,
      why,
    ]),
  ].join('\n');

// TechNet dd197500: the cluster leaves the forced state once it has a majority.
test.each(['windows-2008', 'windows-today'])(
  'forced quorum lasts until the majority returns: %s',
  (product) => {
    const forced = 'cut+link,power-off+first,force-quorum+second,mend+link';
    expect(textOf(stateAfter(product, 4, 'first', forced))).toContain(
      'is running with forced quorum',
    );
    const regained = 'power-off+first,force-quorum+second,power-on+first,power-off+first';
    expect(quorumHeadline(stateAfter(product, 4, 'first', regained))).toBe(
      'The cluster loses quorum',
    );
  },
);

test.each(['power-off+witness', 'power-off+witness,power-off+NODE1'])(
  'the votes of two Windows nodes without their witness are marked as disputed: %s',
  (actions) => {
    const [total] = explainVoteTotals(stateAfter('windows-today', 2, 'third', actions));
    expect(total?.why).toContain('Sources disagree');
    expect(total?.why).not.toContain('After recalculation, quorum requires');
  },
);

test.each([
  ['etcd', 'Follows the leader', 'rejects writes'],
  ['patroni', 'Replicates from the primary', 'is read-only'],
  ['mongodb', 'Replicates from the primary', 'rejects writes'],
])(
  'only one %s site accepts writes, and a site without quorum stays up',
  (product, replica, result) => {
    const healthy = stateAfter(product, 4, 'none', 'mend+link');
    expect(siteStatusOf(healthy, 'first')).not.toBe(replica);
    expect(siteStatusOf(healthy, 'second')).toBe(replica);
    expect(explainQuorumPerSite(stateAfter(product, 4, 'none', 'cut+link'))[0]?.why).toContain(
      result,
    );
  },
);

test('MongoDB nodes beyond the limit of seven voters do not add to the failures that it survives', () => {
  expect(failureToleranceTable('mongodb').rows.slice(5)).toEqual([
    [6, 2, 3, 2, 3],
    [7, 3, 3, 3, 3],
    [8, 3, 3, 3, 3],
  ]);
  expect(textOf(stateAfter('mongodb', 8, 'third', 'mend+link'))).toContain(
    'at most 7 voting members, so NODE7 and NODE8 cannot vote',
  );
});

test('two Pacemaker nodes can force quorum only while one waits for the other to start', () => {
  const race = stateAfter('pacemaker', 2, 'none', 'cut+link');
  expect(canForceQuorum(race, 'first')).toBe(false);
  expect(textOf(race)).toContain('First site (1 vote): might be fenced');
  const waiting = stateAfter(
    'pacemaker',
    2,
    'none',
    'power-off+NODE1,power-off+NODE2,power-on+NODE1',
  );
  expect(canForceQuorum(waiting, 'first')).toBe(true);
});

test('the active Pacemaker node fences a failed passive node but does not take over', () => {
  const text = textOf(stateAfter('pacemaker', 2, 'none', 'power-off+NODE2'));
  expect(text).toContain('fences (powers off) the other node');
  expect(text).not.toContain('takes over');
});

// Pacemaker Explained, "Fence Devices": at least one fence device must not share power with its node.
test.each([
  [2, 'none', 'power-off+NODE1', ['NODE2']],
  [2, 'none', 'power-off+first', []],
  [2, 'none', 'power-off+second', ['NODE1']],
  [4, 'third', 'power-off+first', []],
  [4, 'third', 'power-off+first,power-on+NODE2', ['NODE2']],
  [4, 'first', 'power-off+first,force-quorum+second', ['NODE3']],
])(
  'Pacemaker takes over only from a site that has power: %i nodes, witness %s, %s',
  (count, witness, actions, active) => {
    expect(activeNodesOf(stateAfter('pacemaker', count, witness, actions))).toEqual(active);
  },
);

test('a Pacemaker site that has quorum says why it cannot take over', () => {
  const text = textOf(stateAfter('pacemaker', 4, 'third', 'power-off+first'));
  expect(text).toContain('Second site (3 votes): has quorum');
  expect(text).toContain('fence devices have no power');
});

test('nodes without a vote have no quorum while another partition has a majority', () => {
  const actions = 'power-off+second,power-off+NODE2,cut+link,power-on+second';
  const text = textOf(stateAfter('windows-today', 4, 'first', actions));
  expect(text).toContain('First site (2 votes): has quorum');
  expect(text).toContain('Second site (0 votes): no quorum');
});

test.each(['etcd', 'patroni'])('the force-quorum action has no effect in %s', (product) => {
  const state = stateAfter(product, 4, 'none', 'cut+link,force-quorum+first');
  expect(quorumHeadline(state)).toBe('The cluster loses quorum');
});

test('forcing quorum in Pacemaker is unsafe until the other nodes are powered off', () => {
  const forced = 'cut+link,force-quorum+first';
  expect(textOf(stateAfter('pacemaker', 4, 'none', forced))).toContain('unsafe');
  expect(textOf(stateAfter('pacemaker', 4, 'none', `power-off+second,${forced}`))).not.toContain(
    'unsafe',
  );
});

test.each(['cut+link', 'cut+link,force-quorum+first'])(
  'Pacemaker does not claim to have fenced nodes that are shown running: %s',
  (actions) => {
    const state = stateAfter('pacemaker', 4, 'second', actions);
    expect(siteStatusOf(state, 'second')).toBe('Keeps quorum');
    expect(explainQuorumPerSite(state)[1]?.why).toMatch(/would fence.*does not show/);
  },
);

test.each([
  ['mongodb', 'assumes that you return the removed members'],
  ['pacemaker', 'does not merge the data'],
])(
  'forcing quorum changes the votes in %s, and the Windows rule for rejoining does not apply',
  (product, result) => {
    const forced = textOf(stateAfter(product, 4, 'second', 'cut+link,force-quorum+first'));
    expect(forced).toContain('votes before you forced quorum');
    expect(forced).not.toContain('does not change');
    const reconnected = stateAfter(product, 4, 'second', 'cut+link,force-quorum+first,mend+link');
    expect(quorumSubheading(reconnected)).toContain(result);
    expect(textOf(reconnected)).toContain('The simulation assumes');
    const restarted = 'power-off+second,force-quorum+first,power-on+second';
    expect(textOf(stateAfter(product, 4, 'none', restarted))).toContain('The simulation assumes');
  },
);

test('the votes in a Patroni cluster are attributed to etcd', () => {
  expect(textOf(stateAfter('patroni', 3, 'none', 'mend+link'))).toContain(
    'Only etcd takes part in the vote',
  );
});

test(
  'each share link on a product page opens the quorum simulation with that product',
  { tags: 'content' },
  () => {
    const links = readProductComparison()
      .topics.flatMap(({ simulations }) => simulations)
      .filter(({ link }) => link.includes('#quorum-simulator='));
    expect(
      links.map(({ link }) => parseQuorumRun(link.slice(link.indexOf('=') + 1))?.design.product),
    ).toEqual(links.map(({ product }) => product));
  },
);

test('the table of tolerated failures has no witness columns for a product without a witness', () => {
  const { headings, rows } = failureToleranceTable('etcd');
  expect(headings).toEqual([
    'Nodes',
    'Number of sequential failures tolerated',
    'Number of simultaneous failures tolerated',
  ]);
  expect(rows[2]).toEqual([3, 1, 1]);
});
