import { expect, test } from 'vitest';
import { buildDowntimeQuiz } from '#widgets/yearly-downtime/index.ts';

test.each([
  [0, '5 minutes'],
  [15, '5 minutes'],
  [20, '1 hour'],
  [261, '1 hour'],
  [400, '1 day'],
])(
  'with an average downtime of %d minutes a year, the correct quiz answer is %s',
  (minutesAYear, expected) => {
    const { answers, explanation } = buildDowntimeQuiz({ minutesAYear, medianMs: 0 });
    const correct = answers.filter(({ feedback }) => feedback === 'Correct.');
    expect(correct.map(({ label }) => label)).toEqual([expected]);
    expect(explanation).toContain(`The closest of these answers is ${expected}.`);
  },
);

test('the quiz answer closest to the median downtime gets different feedback from the other answers', () => {
  const { answers, explanation } = buildDowntimeQuiz({ minutesAYear: 82.1, medianMs: 222_000 });
  expect(answers.map(({ feedback }) => feedback)).toEqual([
    'Incorrect. Your answer is close to the downtime in a typical year (the median), but the question asks for the average.',
    'Correct.',
    'Incorrect.',
  ]);
  expect(explanation).toContain(
    '1 hour 22 minutes per year. In a typical year (the median), the downtime is 3 minutes 42 seconds.',
  );
});
