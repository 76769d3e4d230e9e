import { expect, test } from 'vitest';
import { articleSource, problemsForArticle } from './support/content.ts';

const FIRST = '<Simulation scenario="scc-two-nodes" caption="A." />';
const SECOND = '<Simulation scenario="ccr" caption="B." />';
const READING = 'It takes <Reading of="outage" />.';
const ACTION = 'Now <Do action="power-off NODE1">power it off</Do>.';

test.each([
  [1, ['## Second', SECOND, READING]],
  [1, ['## Second', ACTION, SECOND]],
  [1, [SECOND, '## Later', ACTION]],
  [0, [READING, SECOND]],
  [0, ['## Between', READING, '## Second', SECOND]],
  [0, [SECOND, 'It takes <Reading of="outage" simulation="scc-two-nodes" />.']],
  [0, [SECOND, 'It takes <Reading of="outage" scenario="ccr" />.']],
])('%i errors about the default simulation in %j', (length, blocks) => {
  expect(problemsForArticle(articleSource([FIRST, ...blocks].join('\n\n')))).toEqual(
    Array.from({ length }, () => expect.stringMatching(/\d: <.*simulation="ccr"/)),
  );
});
