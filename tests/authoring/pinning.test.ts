import { expect, test } from 'vitest';
import { articleSource, problemsForFiles } from './support/content.ts';

test.each([
  [4, '<Show />', 0],
  [5, '<Show />', 1],
  [5, '<Show diagram="inline" />', 0],
  [5, '', 0],
])('a cluster of %i nodes beside "%s" gets %i warnings about phones', (count, tag, warnings) => {
  const nodes = Array.from({ length: count }, (_, index) => `{ id: NODE${index + 1} }`);
  const problems = problemsForFiles({
    'content/scenarios/own.yaml': `title: Own\nversion: 1\nextends: scc-base\nnodes: [${nodes.join()}]\ntry: [{ id: off, label: Off, do: [0s power-off NODE1] }]\n`,
    'content/articles/a.mdx': articleSource(
      `<Simulation scenario="own" caption="A cluster." />\n\n${tag}\nText.`,
    ),
  });
  expect(problems).toEqual(
    Array.from({ length: warnings }, () => expect.stringContaining('warning')),
  );
});
