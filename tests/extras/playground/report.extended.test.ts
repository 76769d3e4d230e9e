import { describe, expect, test } from 'vitest';
import { failureKey, failuresOf } from '../../../src/extras/playground/analysis/failures.ts';
import {
  analyseInSteps,
  changesBetween,
  clusterReport,
  OUTCOMES,
  reportToMarkdown,
  resultsOf,
} from '#playground';
import { analyse, clusterOf, DEFAULTS, rowOf } from './support.ts';

const reportOf = (code: string) => clusterReport(clusterOf(code), analyse(clusterOf(code)));

/** Returns the first report of a running analysis. */
function firstReportOf(code: string) {
  const [analysis] = analyseInSteps(clusterOf(code), DEFAULTS);
  if (!analysis) throw new Error(`${code} has no analysis`);
  return clusterReport(clusterOf(code), analysis);
}

test.each([
  ['dag-2-2-third', /^Survives every single failure/],
  ['dag-2-2-first', /any one server, but not of the first site$/],
  ['dag-2-none', /^May not survive the loss of MBX1 or MBX2$/],
  ['dag-2-2-none', /any one server, but may not .* the first site or the second site$/],
  ['files-2-2-third', /but not of the shared storage, and may not .* the site link$/],
  ['ag-SQL1,SQL2.async-first', /^Does not survive the loss of SQL1 or a database disk$/],
])('the verdict on %s names the single failures that it does not survive', (code, verdict) => {
  expect(firstReportOf(code).verdict).toMatch(verdict);
});

test('the verdict waits for all the single failures, which are listed worst first', () => {
  const { singles, isComplete } = firstReportOf('files-1-1-third');
  expect(isComplete).toBe(false);
  expect(singles).toEqual(reportOf('files-1-1-third').singles);
  expect([...new Set(singles.map(({ outcome }) => outcome))]).toEqual(OUTCOMES.toReversed());
});

test.each(['files-Z,Witness-A-third', 'dag-3-first', 'fci-2-none'])(
  'every failure of %s appears once, under its own headings',
  (code) => {
    const report = reportOf(code);
    const keys = resultsOf(report).map(({ key }) => key);
    expect(keys.toSorted()).toEqual(failuresOf(clusterOf(code)).map(failureKey).toSorted());
    for (const { columns, rows } of report.matrices)
      for (const { heading, cells } of rows) {
        const pairs = cells.filter((cell) => cell?.parts.length === 2);
        expect(cells).toHaveLength(columns.length);
        expect(pairs.map((cell) => cell?.parts)).toEqual(
          pairs.map((cell) => [heading, columns[cells.indexOf(cell)]]),
        );
      }
  },
);

describe('after a change to the cluster', () => {
  test.each([
    ['dag-2-2-first', 'dag-2-2-third', { 'site site-1': 'better', link: 'worse' }],
    ['files-2-first', 'files-2-first;SameSubnetThreshold=10', { 'server NODE1': 'better' }],
    ['files-2-first', 'files-2-cloud', {}],
    ['files-2-none', 'hyperv-2-first', {}],
  ])('from %s to %s, the marked results are %o', (before, after, expected) => {
    const changes = [
      ...changesBetween(firstReportOf(before), { ...firstReportOf(after), matrices: [] }),
    ];
    expect(Object.fromEntries(changes.map(([key, { direction }]) => [key, direction]))).toEqual(
      expected,
    );
  });
});

test('the Markdown report has the settings, a link, the changes and the full text of every result', () => {
  const report = { ...reportOf('ag-A,B-none'), warning: 'Check the replicas.' };
  const text = reportToMarkdown(report, [['Nodes', 'A_1']], 'https://example.com/#cluster=x');
  expect(text).toContain(String.raw`- Nodes: A\_1`);
  expect(text).toContain('(https://example.com/#cluster=x)');
  expect(text).toContain('| B fails | May stay down |');
  expect(text).toContain('- **Add a file share witness.**');
  expect(text.match(/^\|/gm)).toHaveLength(resultsOf(report).length + 2);
  const details = resultsOf(report).flatMap(({ explanation, caveats }) => [
    explanation,
    ...caveats,
  ]);
  for (const sentence of [report.verdict, report.warning, ...details, ...report.assumptions])
    expect(text.replaceAll('\\', '')).toContain(sentence);
});

describe('advice answers the verdict', () => {
  test.each(['dag-2-1-second', 'dag-1-2-none'])(
    '%s is changed to survive the loss of either site',
    (code) => {
      const [advice] = reportOf(code).recommendations ?? [];
      const changed = firstReportOf(advice?.href.replace('#cluster=', '') ?? '');
      expect(changed.verdict).toMatch(/^Survives every/);
      expect(advice?.benefit).not.toContain('still');
    },
  );

  test('a change that allows more outages than it prevents comes last, as a trade-off', () => {
    const changes = reportOf('ag-2-1.async-third').recommendations ?? [];
    expect(changes.map(({ isNetLoss }) => isNetLoss)).toEqual([false, true]);
    expect(changes[1]?.tradeOff).toContain('4 against 2');
  });

  test('a change names the failures that it leaves, and an asynchronous replica that it adds', () => {
    const [advice] = reportOf('ag-2-1-third').recommendations ?? [];
    expect(advice?.benefit).toContain('the first site or a database disk can still');
    expect(advice?.benefit).not.toContain('SQL1 and SQL2');
    expect(advice?.tradeOff).toContain('asynchronous');
  });
});

const resultOf = (code: string, key: string) =>
  resultsOf(clusterReport(clusterOf(code), { rows: [rowOf(code, key)], recommendations: [] })).find(
    (result) => result.key === key,
  );

test.each([
  ['ag-2-2-third', /SQL3 takes over.*cannot reach/],
  ['ag-2-2-none', /SQL3 takes over.*cannot reach/],
  ['files-1-1-cloud', /NODE2 takes over.*cannot reach/],
  ['hyperv-1-1-second', /NODE2 takes over.*cannot reach/],
  ['ag-2-2.async-third', /down in both sites/],
  ['ag-2-2.manual-second', /down in both sites/],
  ['dag-2-2-third', /takes over.*assumed to reach/],
  ['dag-2-2-second', /takes over.*assumed to reach/],
])('a link failure in %s says whether the second site takes over', (code, text) => {
  expect(resultOf(code, 'link')?.explanation).toMatch(text);
});

test.each([
  ['files-2-2-first', 'site site-1', 'needs-administrator'],
  ['files-2-2-first', 'array', 'needs-repair'],
  ['files-2-first', 'two NODE1 NODE2', 'needs-repair'],
])('%s, %s stays down and is shown as %s', (code, key, category) => {
  expect(resultOf(code, key)).toMatchObject({ outcome: 'stays-down', category });
});

test('the matrix distinguishes a commit wait from an outage', () => {
  expect(resultOf('ag-3-first', 'witness-server SQL2')?.summary).toMatch(/s wait$/);
  expect(resultOf('ag-3-first', 'witness-server SQL1')?.summary).toMatch(/s$/);
});
