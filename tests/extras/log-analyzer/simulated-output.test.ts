import { expect, test } from 'vitest';
import { loadBuiltInScenario } from '#authoring';
import { INSTALLATION_STAGES } from '#widgets/installation/index.ts';
import { LCR_STAGES } from '#widgets/lcr-procedures/index.ts';
import { checksOf } from '#widgets/walkthrough/index.ts';
import { analyze } from './support/analyze.ts';

const FAULT = /\b(?:Down|Failed|Offline|False|Suspended|Partially Online|Unavailable)\b/;

test.each([
  ['installation', INSTALLATION_STAGES],
  ['LCR', LCR_STAGES],
])('every output that the %s walkthrough can print is read in full', (_name, set) => {
  const scenario = loadBuiltInScenario(set.scenario);
  const checks = Object.values(checksOf({ scenario, set }));
  const outputs = Object.values(set.stages)
    .map((stage) => stage(scenario))
    // Nothing can be checked before the cluster exists.
    .filter(({ status }) => !status)
    .flatMap((state) => checks.map((print) => print(state)))
    .filter((output) => /\w$|\}$/.test(output));
  expect(outputs.length).toBeGreaterThan(20);
  for (const output of new Set(outputs)) {
    const { statedCauses, unread, notes } = analyze(output);
    const level = statedCauses[0]?.cause.level;
    expect([...unread, ...notes], output).toEqual([]);
    expect(level, output).toBeDefined();
    expect(FAULT.test(output) && (level === 'reading' || level === 'listing'), output).toBe(false);
  }
});
