import { render } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { Diagram } from '#components/shared/diagram/Diagram.tsx';
import { diagramViewOf, focusOf, type Frame } from '#presentation';
import { frameOf } from './support/diagram-frames.ts';

/** Draws a frame about some parts, and returns a function that reads a data attribute of its elements. */
function drawAbout(frame: Frame, ...names: string[]) {
  const { container } = render(
    <Diagram frame={frame} view={diagramViewOf(frame, { focus: focusOf(frame, names) })} />,
  );
  return (selector: string, key = 'state') =>
    [...container.querySelectorAll<HTMLElement>(selector)].map(({ dataset }) => dataset[key]);
}

const FIRST_SITE_LOST = ['0s power-off MBX1', '0s power-off MBX2', '0s fail share'];

// Microsoft, "Understanding quorum": with two nodes and no witness, one node's vote is removed.
test('dynamic quorum leaves one of two nodes without a vote', () => {
  const terms = drawAbout(frameOf('ag-no-witness'), 'vote')('.vote-coin', 'term');
  expect(terms.filter((term) => term === 'no vote')).toHaveLength(1);
});

test('without a text, a running node that has no vote says so', () => {
  expect(drawAbout(frameOf('ag-no-witness'))('.vote-badge', 'term')).toEqual(['no vote']);
  expect(drawAbout(frameOf('ag-three-replicas'))('.vote-badge')).toEqual([]);
});

// Microsoft, "Understanding quorum": a node's vote counts while the cluster forms.
test('two of three nodes have quorum while the second is still joining', () => {
  const cut = ['SQL1', 'SQL2', 'SQL3'].map((node) => `0s power-off ${node}`);
  const frame = frameOf('starting-again', '619s', ...cut, '10m power-on SQL2', '10m power-on SQL3');
  expect(frame.nodes.map(({ isJoining }) => isJoining)).toEqual([false, false, true]);
  expect(drawAbout(frame, 'vote')('.vote-coin')).toEqual(['missing', 'counted', 'counted']);
});

test.each(['vote', 'DB1', 'MBX1'])('a healthy witness has its vote and no padlock: %s', (name) => {
  const read = drawAbout(frameOf('dag-two-sites'), name);
  expect(read('.witness-box [data-term="vote"]')).toEqual(['counted']);
  expect(read('.padlock')).toEqual([]);
});

// Microsoft, "Deploy a file share witness": only one partition can lock the share.
test.each([
  ['a member leaves cleanly', '0s shut-down MBX4', 0],
  ['the sites compete for it', '0s cut link', 1],
])('the witness’s padlock shows only a contest: %s', (_, action, padlocks) => {
  const read = drawAbout(frameOf('dag-two-sites', '45s', action), 'vote');
  expect(read('.padlock')).toHaveLength(padlocks);
});

// Microsoft, "Datacenter switchovers": the restored DAG uses the alternate witness.
test('after a switchover, the drawn votes include the alternate witness, and add up to the tally', () => {
  const frame = frameOf('dag-two-sites', '20m', ...FIRST_SITE_LOST, '10m force-quorum MBX3 MBX4');
  const read = drawAbout(frame, 'vote');
  expect(read('[data-site="site-2"] .witness-box .vote-coin')).toEqual(['counted']);
  expect(read('.vote-coin[data-state="counted"]')).toHaveLength(3);
  expect(read('.vote-tally', 'votes')).toEqual(['3']);
});

test('a DAG without sites draws its alternate witness too', () => {
  const frame = frameOf(
    'dag',
    '20m',
    '0s power-off MBX1',
    '0s power-off MBX2',
    '10m force-quorum MBX3',
  );
  expect(drawAbout(frame, 'vote')('.witness-box .vote-coin')).toEqual(['counted']);
});

test.each([
  ['disabled', 'NODE4', ['0s stop-cluster-service NODE4 disabled', '1m restart NODE4']],
  ['paused', 'NODE4', ['0s pause-node NODE4']],
  ['forced', 'NODE3', ['0s cut link', '5m force-quorum NODE3 NODE4']],
])('a %s node is marked', (mark, node, actions) => {
  const read = drawAbout(frameOf('two-sites', '10m', ...actions), 'vote');
  expect(read(`[data-server="${node}"] .node-mark`, 'term')).toEqual([mark]);
  expect(read('[data-server="NODE1"] .node-mark')).toEqual([]);
});
