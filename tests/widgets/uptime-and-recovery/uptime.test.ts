import { expect, test } from 'vitest';
import { countNines } from '#widgets/availability-format.ts';
import { TARGET_NINES } from '#widgets/availability-verdict.ts';
import { MTBF_STOPS, MTTR_STOPS, uptimeYearOf } from '#widgets/uptime-and-recovery/index.ts';
import { Uptime } from '#widgets/uptime-and-recovery/widget.ts';

// Availability = MTBF ÷ (MTBF + MTTR): https://www.pixelbeat.org/docs/reliability_calculator/
test.each([
  [999, 1, 3, '999 h ÷ (999 h + 1 h) = 99.9%'],
  [999, 0.5, 3.301, '999 h ÷ (999 h + 30 min) = 99.95%'],
  [1_998, 1, 3.301, '1,998 h ÷ (1,998 h + 1 h) = 99.95%'],
  [2_160, 24, 1.959, '90 days ÷ (90 days + 24 h) = 98.9%'],
  [998, 1, 3, '998 h ÷ (998 h + 1 h) = 99.8999%'],
])('an MTBF of %d hours and an MTTR of %d give %d nines', (mtbf, mttr, nines, formula) => {
  const year = uptimeYearOf({ mtbf, mttr });
  expect(year.nines).toBeCloseTo(nines, 3);
  expect(year.formula).toBe(formula);
});

test('at every slider position, the outages are one MTBF apart and add up to the yearly downtime', () => {
  for (const mtbf of MTBF_STOPS)
    for (const mttr of MTTR_STOPS) {
      const { outages } = uptimeYearOf({ mtbf, mttr });
      const drawn = outages.reduce((sum, { from, to }) => sum + (to - from) * 8_760, 0);
      expect(Math.abs(drawn - (8_760 * mttr) / (mtbf + mttr))).toBeLessThanOrEqual(mttr / 2);
      for (const [index, { from }] of outages.slice(1).entries())
        expect((from - (outages[index]?.to ?? 0)) * 8_760).toBeCloseTo(mtbf);
    }
});

test('the Markdown export uses the author’s values', () => {
  const attributes = { mtbf: '999h', mttr: '60m' };
  expect(Uptime.toMarkdown({ name: 'Uptime', attributes, childrenMarkdown: '' })).toContain(
    '8.76 hours',
  );
});

test('the default year is well between two nines', () => {
  const { nines } = uptimeYearOf({});
  expect(Math.abs(nines - Math.round(nines))).toBeGreaterThan(0.25);
});

test('at every slider position, the suggested MTTR is shorter and gives the next nine', () => {
  const hoursPerUnit: Record<string, number> = { s: 1 / 3_600, min: 1 / 60, h: 1, days: 24 };
  const years = MTBF_STOPS.flatMap((mtbf) =>
    MTTR_STOPS.map((mttr) => uptimeYearOf({ mtbf, mttr })),
  );
  for (const { mtbf, mttr, unavailability, lesson } of years.filter(
    ({ nines }) => nines < TARGET_NINES,
  )) {
    const [, amount, unit = ''] = /([\d.]+) (\w+)/.exec(lesson) ?? [];
    const suggested = Number(amount) * (hoursPerUnit[unit] ?? 0);
    expect(suggested).toBeLessThan(mttr);
    const { nines } = uptimeYearOf({ mtbf, mttr: suggested });
    const next = countNines(unavailability) + 1;
    expect(nines).toBeGreaterThanOrEqual(next);
    expect(nines).toBeCloseTo(next, 1);
  }
});

test.each([{}, { mtbf: 999 }])('from %j, the MTTR slider alone reaches five nines', (settings) => {
  expect(uptimeYearOf({ ...settings, mttr: Math.min(...MTTR_STOPS) }).nines).toBeGreaterThan(
    TARGET_NINES,
  );
});
