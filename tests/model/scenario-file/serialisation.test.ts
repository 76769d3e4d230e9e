import { expect, test } from 'vitest';
import { packScenario, unpackScenario } from '#model';
import { checkScenario } from '#model/schema';
import { largeFile, validFile } from './support.ts';

const files = {
  'a two-node cluster': validFile(),
  'a larger cluster': largeFile(),
  'a Windows Server 2008 cluster': { ...validFile(), profile: 'windows-server-2008' },
};

test.each(Object.entries(files))(
  'packing and unpacking %s preserves everything except its change descriptions and expected results',
  (_, file) => {
    const { scenario } = checkScenario('x', file);
    if (!scenario) throw new Error('the scenario file is invalid');
    expect(unpackScenario(packScenario(scenario))).toEqual({
      ...scenario,
      changes: {},
      tries: scenario.tries.map((scriptedRun) => ({ ...scriptedRun, expect: [] })),
    });
  },
);

test('a packed scenario omits default values', () => {
  const { scenario } = checkScenario('x', validFile());
  if (!scenario) throw new Error('the scenario file is invalid');
  const packed = packScenario(scenario);
  for (const word of ['possibleOwners', 'bootDelay', 'teamed', 'feeds', '"witness"', 'failback']) {
    expect(packed).not.toContain(word);
  }
  expect(packed).toContain('restartAction');
});
