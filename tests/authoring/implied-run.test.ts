import { expect, test } from 'vitest';
import { articleSource, problemsForFiles } from './support/content.ts';

const BOTH = '{ id: both, label: Both, do: [0s power-off NODE1, 1m power-off NODE2] }';
const ONE = '{ id: one, label: One, do: [0s power-off NODE1] }';
const REPAIRED = '{ id: back, label: Back, do: [0s power-off NODE1, 5m power-on NODE1] }';

const problemsFor = (runs: readonly string[], attributes: string): string[] =>
  problemsForFiles({
    'content/scenarios/two.yaml': `title: Two\nversion: 1\nextends: scc-base\ntry: [${runs.join()}]\n`,
    'content/articles/a.mdx': articleSource(
      `Now <Do ${attributes}>do it</Do>.\n\n<Simulation scenario="two" caption="Two." />`,
    ),
  });

test.each([
  [[BOTH], 'until="next-action"'],
  [[BOTH, ONE], 'run="one"'],
])('a <Do> that would also play another fault of %j is offered %s', (runs, alternative) => {
  const problems = problemsFor(runs, 'action="power-off NODE1"');
  expect(problems).toEqual([expect.stringMatching(/:8:9: .*power-off NODE2.*run="both"/)]);
  expect(problems[0]).toContain(alternative);
});

test.each([
  [[BOTH], 'action="power-off NODE1" run="both"'],
  [[BOTH], 'action="power-off NODE2"'],
  [[ONE, BOTH], 'action="power-off NODE1"'],
  [[REPAIRED], 'action="power-off NODE1"'],
])('with the runs %j, <Do %s> is accepted', (runs, attributes) => {
  expect(problemsFor(runs, attributes)).toEqual([]);
});
