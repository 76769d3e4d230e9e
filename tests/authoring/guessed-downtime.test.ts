import { expect, test } from 'vitest';
import { parseDowntimeFromAnswer, sortedAnswers } from '#authoring';

test.each([
  ['45 seconds', 45_000],
  ['About 1.5 min', 90_000],
  ['After about 30 seconds, without the 11 logs', 30_000],
  ['1 min 30 s', 90_000],
  ['8 hours', 28_800_000],
  ['3 messages', null],
  ['Not at all', null],
])('the answer "%s" predicts a downtime of %s ms', (answer, downtime) => {
  expect(parseDowntimeFromAnswer(answer, 'outage: { atLeast: 1s }')).toBe(downtime);
});

test('a duration is not a downtime if the question is about something else', () => {
  expect(parseDowntimeFromAnswer('5 minutes', 'at: 2h, copyStatus: Healthy')).toBeNull();
});

test('approximate answers are sorted by duration', () => {
  expect(sortedAnswers('30 s', 'About 1 h; After about 2 min; About 10 s')).toEqual([
    'About 10 s',
    '30 s',
    'After about 2 min',
    'About 1 h',
  ]);
});
