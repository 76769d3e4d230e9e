import { expect, test } from 'vitest';
import { loadBuiltInScenario } from '#authoring';
import {
  PROTECTION_DESIGNS,
  computeDesignTable,
  protectionResultsOf,
  sparesOf,
  PROTECTION_SETTINGS,
} from '#widgets/design-comparison/index.ts';
import { WIDGETS } from '#widgets/index.ts';

const table = computeDesignTable(loadBuiltInScenario);
const results = protectionResultsOf(loadBuiltInScenario);
const settings = PROTECTION_SETTINGS.spares.choices.map((spares) => ({
  spares,
  cases: results[spares],
  ...PROTECTION_DESIGNS[spares],
}));

test.each(settings)('$design has the results of the comparison table', ({ design, cases }) => {
  expect(cases.map(({ fault }) => table[design][fault].kind)).toEqual([
    'computed',
    'computed',
    'documented',
  ]);
  for (const { fault, verdict, loss } of cases.slice(0, 2)) {
    expect(verdict.replaceAll(/\s/g, ' ')).toContain(table[design][fault].text);
    expect(loss).toBe(table[design][fault].lossText);
  }
});

test.each(settings)(
  'in $design, each spare fixes one failure and neither fixes the third',
  ({ spares, cases, hasServer, hasCopy }) => {
    expect(sparesOf(hasServer, hasCopy)).toBe(spares);
    expect(cases.map(({ tone }) => tone)).toEqual([
      hasServer ? 'online' : 'failed',
      hasCopy ? 'pending' : 'failed',
      'failed',
    ]);
  },
);

test('the Markdown export has a row for each design, with any data loss', () => {
  const markdown = WIDGETS.Protection.toMarkdown(
    { name: 'Protection', attributes: {}, childrenMarkdown: '' },
    { builtIn: loadBuiltInScenario, listed: () => [], exercise: () => undefined },
  );
  for (const { name, cases } of settings) {
    const row = markdown.split('\n').find((line) => line.startsWith(`| ${name} |`));
    for (const text of cases.flatMap(({ verdict, loss }) => [verdict, loss]))
      expect(row).toContain(text);
  }
});
