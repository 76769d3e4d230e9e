import { expect, test } from 'vitest';
import { calculatorInputOf, summaryOf } from '#widgets/availability-calculator/index.ts';

const input = calculatorInputOf({
  components: [
    { name: 'Switch', hasSpare: false },
    { name: 'Server', hasSpare: true },
    { name: 'Disks', hasSpare: false },
  ],
});

test('an earlier availability comes with separate counts of components and spares', () => {
  expect(summaryOf(input, true).match(/[\d.]+%?/g)).toEqual(['3', '1', '99.8%']);
});

test('a calculator that hides its numbers gives none for the earlier system', () => {
  expect(summaryOf(input, false)).not.toMatch(/\d/);
});
