// The rules are from Microsoft, "Understanding cluster and pool quorum".
import { expect, test } from 'vitest';
import {
  runQuorumActionSequence,
  siteLockingWitness,
  siteWritesOf,
  voteHistoryOf,
  type VoteCount,
} from '#widgets/quorum-votes/index.ts';

const format = ({ held, total, hasWitnessVote }: VoteCount): string =>
  `${held}/${total}${hasWitnessVote ? 'W' : ''}`;

test.each([
  ['4 third windows-2008 lose-three-servers', ['4/5W', '3/5W', '2/5W']],
  // The witness votes only beside an even number of nodes.
  ['4 third windows-today lose-three-servers', ['4/5W 3/3', '2/3 3/3W', '2/3W']],
  // Without a witness, the result depends on which node had no vote.
  ['2 none windows-today lose-one-server', ['0/1', '1/1']],
  ['4 none windows-today lose-the-first-site', ['1/3', '2/3']],
  ['2 third windows-2008 lose-one-server', []],
  ['4 second windows-today cut-the-link', []],
])('the votes of "%s" are %j', (sequence, expected) => {
  const rows = voteHistoryOf(runQuorumActionSequence(sequence)).map(({ count, recalculated }) =>
    [count, recalculated].flatMap((votes) => (votes ? format(votes) : [])).join(' '),
  );
  expect(rows).toEqual(expected);
});

test.each([
  ['4 third windows-2008 cut-the-link', 'first'],
  ['4 third windows-2008 nothing', undefined],
  // An arbiter is a member that votes, and has no lock.
  ['4 third mongodb cut-the-link', undefined],
])('after "%s", the contested witness is locked by: %s', (sequence, site) => {
  expect(siteLockingWitness(runQuorumActionSequence(sequence))).toBe(site);
});

// The forced side takes precedence when the sites reconnect (KB 947713).
test.each([
  ['cut-the-link', []],
  ['cut-and-force-the-first-site', ['first-side', 'second-side']],
  ['cut-force-and-mend', ['first-side', 'lost']],
])('after "%s", the sites’ newest writes are %j', (does, states) => {
  const writes = siteWritesOf(runQuorumActionSequence(`4 second windows-today ${does}`));
  expect(writes.map(({ stack }) => stack.bracket?.state)).toEqual(states);
  for (const { stack } of writes) expect(stack.bracket).toMatchObject({ top: 0, bottom: 3 });
});
