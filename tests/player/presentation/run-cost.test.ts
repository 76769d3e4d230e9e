import { expect, test } from 'vitest';
import { getById } from '#helpers';
import { loadScenario } from '#authoring';
import { describeOutcome, describeResultBriefly, runCostsAt } from '#presentation';
import { startOf } from './support/playthrough.ts';

test.each([
  ['server-burns', '12 h of mail'],
  ['mailbox-is-purged', '1 mailbox'],
])('the band and both summaries of LCR’s run %s report the loss of %s', (id, amount) => {
  const { run } = startOf('lcr', ...getById(loadScenario('lcr').tries, id).do);
  expect(runCostsAt(run, run.frameAt(run.end)).data).toMatchObject({ state: 'lost', amount });
  expect(describeResultBriefly(run)).toContain(amount);
  expect(describeOutcome(run)).toContain(amount);
});
