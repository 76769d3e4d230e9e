import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readExercises } from '../../src/authoring/load/exercises/load.ts';
import { reviewSteps } from '#widgets/exercise/index.ts';
import { replayedResultOf } from '../widgets/exercise/support/replay.ts';
import { articleSource, createTempContent, problemsForFiles } from './support/content.ts';

const PATH = 'content/exercises/failed-disk.yaml';
const manual = readFileSync(
  new URL('../../docs/writing/procedures-and-exercises.md', import.meta.url),
  'utf8',
);
const example = (/## Exercises.*?```yaml\n(.*?) *```/s.exec(manual)?.[1] ?? '').replaceAll(
  /^ {3}/gm,
  '',
);
const TAG = '<Exercise name="failed-disk" />';

const problemsFor = (yaml: string, mdx = TAG): string[] =>
  problemsForFiles({ [PATH]: yaml, 'content/articles/a.mdx': articleSource(mdx) });

test('the example in the manual is valid, and can be linked to', () => {
  expect(problemsFor(example, `${TAG}\n\n[Try it](#exercise-mail-is-down)`)).toEqual([]);
});

test.each([
  ['scenario: lcr', 'scenario: lrc', /:3:.*no scenario/],
  [
    'scenario: lcr',
    'scenario: lcr\nparameters: { copyDurationPerLg: 3s }',
    /:4:.*copyDurationPerLog/,
  ],
  ['5m fail E', '5m fial E', /:4:.*"fail"/],
  ['5m fail E', '5 fail E', /:4:/],
  ['5m fail E', '5m repair E', /:4:.*refused/],
  ['5m fail E', '15m fail E', /:4:.*"start"/],
  ['until: 2h', 'until: 2m', /:6:.*"start"/],
  ['[copy, disks]', '[copy, disk]', /:7:.*"disks"/],
  ['[copy, disks]', '[nodes, disks]', /:7:.*no cluster/],
  ['id: replace', 'id: activate', /:10:.*different ID/],
  ['10m repair', '11m repair', /:10:.*"takes"/],
  ['atMost: 15m', 'atMost: 1d', /:12:.*doing nothing/],
  ['messagesLost', 'messagesLots', /:13:.*messagesLost/],
  ['- messagesLost: 0', '- { messagesLost: 0, label: 3 }', /:13:.*"label"/],
  ['hint:', 'hnit:', /:14:.*"hint"/],
  ['atMost: 15m', 'atMost: 1m', /:16:.*solution misses/],
  ['[replace]', '[replce]', /:17:.*"replace"/],
  ['[replace]', '[activate]', /:17:.*mistake meets/],
])('changing %j to %j causes one error', (from, to, message) => {
  expect(problemsFor(example.replace(from, to))).toEqual([expect.stringMatching(message)]);
});

test('an exercise can be replayed if its faults are out of order, or before its scenario starts', () => {
  const yaml = example.replace(
    '[5m fail E]',
    '[5m fail E, 1s resume-copy SG1, 0s suspend-copy SG1]',
  );
  const { exercises } = readExercises(createTempContent({ [PATH]: yaml }));
  expect(exercises).toHaveLength(1);
  for (const exercise of exercises) {
    const review = reviewSteps(exercise, []);
    expect(replayedResultOf(exercise, review).downtime).toBe(review.downtime);
  }
});

test('a check that the scenario cannot answer is an error', () => {
  const yaml = example
    .replace('scenario: lcr', 'scenario: ag-two-replicas')
    .replace('[copy, disks]', '[disks]');
  expect(problemsFor(yaml)).toContainEqual(expect.stringMatching(/:7:.*no disks/));
});

test.each([
  ['<Exercise name="failed-dsk" />', /^a.mdx:8:.*"failed-disk"/],
  [`${TAG}\n\n${TAG}`, /^a.mdx:10:.*already/],
])('%j causes one error', (mdx, message) => {
  expect(problemsFor(example, mdx)).toEqual([expect.stringMatching(message)]);
});

test('a site without exercises only gets a warning', () => {
  const files = { 'content/articles/a.mdx': articleSource(TAG) };
  expect(problemsForFiles(files)).toEqual([expect.stringContaining('warning:')]);
});

test('a file with other data is an error', () => {
  const problems = problemsForFiles({ 'content/exercises/gym.yaml': 'sit-ups: 20\n' });
  expect(problems[0]).toMatch(/gym\.yaml:1:1: unknown key "sit-ups"/);
});

test('an exercise on a DAG counts lost logs as data loss', () => {
  const yaml = `title: DB4 is down
brief: DB4 has not mounted.
scenario: dag
hidden: [6m power-off MBX3, 10m fail DB4.MBX1]
start: 15m
until: 1h
checks: [nodes]
choices:
  - { id: power, label: Power on MBX3, takes: 1m, do: [0s power-on MBX3] }
  - { id: force, label: Accept the loss, takes: 1m, do: [0s accept-loss DB4.MBX2] }
targets: [{ outage: { atMost: 20m } }, { messagesLost: 0 }]
hint: Compare the copies.
fault: A disk failed.
solution: { steps: [force], explanation: It is quick. }
mistake: { steps: [power], explanation: It is slow. }
`;
  expect(problemsFor(yaml)).toEqual([expect.stringMatching(/:14:.*8 logs/)]);
});
