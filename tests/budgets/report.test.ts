import { expect, test } from 'vitest';
import { closestToLimits } from './support/report.ts';

test('the summary has the page that uses the largest share of each budget', () => {
  const closest = closestToLimits([
    { subject: 'long', budget: 'html', value: 60, limit: 100 },
    { subject: 'short', budget: 'html', value: 45, limit: 50 },
    { subject: 'long', budget: 'scripts', value: 9, limit: 10 },
    { subject: 'short', budget: 'scripts', value: 2, limit: 10 },
  ]);
  expect(closest).toMatchObject([
    { budget: 'html', subject: 'short' },
    { budget: 'scripts', subject: 'long' },
  ]);
});
