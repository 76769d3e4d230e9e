import { expect, test } from 'vitest';
import { articleSource, problemsForArticle } from './support/content.ts';

const MOVE = '<Do action="move EXMBX NODE2">Move it</Do>';
const POWER_OFF = '<Do action="power-off NODE1">Power it off</Do>';
const READING = '<Reading of="outage" />';

const problemsFor = (text: string, attributes = ''): string[] =>
  problemsForArticle(
    articleSource(`${text}\n\n<Simulation scenario="scc-two-nodes" caption="A." ${attributes} />`),
  );

test('a <Reading> without a run is a warning after a <Do> that starts another run', () => {
  expect(problemsFor(`${MOVE}. It\ntakes ${READING}.`)).toEqual([
    'a.mdx:9:7: warning: <Reading> uses the default run ("pull-the-plug"), but the preceding <Do> starts "planned-move"; add run="planned-move" or run="pull-the-plug" to <Reading>',
  ]);
  expect(problemsFor(`${POWER_OFF}: ${READING}.`, 'run="planned-move"')).toEqual([
    expect.stringContaining('the default run ("planned-move")'),
  ]);
});

test.each([
  `${POWER_OFF}: ${READING}.`,
  `${MOVE}, or ${POWER_OFF}: ${READING}.`,
  `${MOVE}.\n\nA power failure costs ${READING}.`,
  `${MOVE}: <Reading of="outage" run="pull-the-plug" />.`,
])('%j causes no warning', (text) => {
  expect(problemsFor(text)).toEqual([]);
});
