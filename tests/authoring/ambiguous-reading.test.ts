import { expect, test } from 'vitest';
import { articleSource, problemsForArticle } from './support/content.ts';

const MOVE = '<Do action="move EXMBX NODE2">Move it</Do>';
const POWER_OFF = '<Do action="power-off NODE1">Power it off</Do>';
const READING = '<Reading of="outage" />';

const problemsFor = (text: string, attributes = ''): string[] =>
  problemsForArticle(
    articleSource(`${text}\n\n<Simulation scenario="scc-two-nodes" caption="A." ${attributes} />`),
  );

test('a <Reading> without a run is an error after a <Do> that starts another run', () => {
  expect(problemsFor(`${MOVE}. It\ntakes ${READING}.`)).toEqual([
    'a.mdx:9:7: <Reading> uses the default run ("pull-the-plug"), but the <Do> on line 8 plays "planned-move", which has another result; add run="planned-move" or run="pull-the-plug" to <Reading>',
  ]);
  expect(problemsFor(`${POWER_OFF}: ${READING}.`, 'run="planned-move"')).toEqual([
    expect.stringContaining('the default run ("planned-move")'),
  ]);
});

test.each([
  `<Do action="fail Q">Fail the quorum disk</Do>: ${READING}.`,
  `The outage is ${READING} if you ${MOVE}.`,
  `${MOVE}.\n\nIt takes ${READING}.`,
  `${POWER_OFF}.\n\nOr move it.<Show run="planned-move" />\n\nIt takes ${READING}.`,
  `It moves.<Show do="0s move EXMBX NODE2" />\n\nIt takes ${READING}.`,
])('the <Reading> in %j is an error', (text) => {
  expect(problemsFor(text)).toEqual([expect.stringMatching(/\d: <Reading> uses the default run/)]);
});

test.each([
  `${POWER_OFF}: ${READING}.`,
  `${MOVE}, or ${POWER_OFF}: ${READING}.`,
  `${MOVE}.\n\n## Power failure\n\nIt costs ${READING}.`,
  `${MOVE}.\n\nA power failure costs ${READING}.<Show run="pull-the-plug" />`,
  `${MOVE}.\n\nIn either run, the new owner is <Reading of="owner" />.`,
  `${MOVE}: <Reading of="outage" run="pull-the-plug" />.`,
])('%j is accepted', (text) => {
  expect(problemsFor(text)).toEqual([]);
});
