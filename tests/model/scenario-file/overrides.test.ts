import { describe, expect, test } from 'vitest';
import { PARAMETER_NAMES, parameterDefaultOf } from '#model/parameters';
import { checkScenario, findParameterConflicts } from '#model/schema';
import { dagParameters } from '../../../src/model/exchange/dag/parameters.ts';
import { sqlServerParameters } from '../../../src/model/sql-server/parameters.ts';
import { largeFile, validFile, withValue } from './support.ts';

const on2008 = { profile: 'windows-server-2008' } as const;

describe('overriding the profile (the Windows version)', () => {
  test('uses the defaults of the new profile for values that the file does not set', () => {
    const file = { ...validFile(), parameters: { heartbeatPeriod: '900ms' } };
    const { scenario } = checkScenario('x', file, on2008);
    const sqlAndDagParameters = Object.keys({ ...sqlServerParameters, ...dagParameters });
    for (const name of PARAMETER_NAMES) {
      if (name === 'heartbeatPeriod' || sqlAndDagParameters.includes(name)) continue;
      expect([name, scenario?.parameters[name]]).toEqual([
        name,
        parameterDefaultOf(name, 'windows-server-2008').default,
      ]);
    }
    expect(scenario?.parameters.heartbeatPeriod).toBe(900);
  });

  test('keeps an explicit value that equals the default of the original profile', () => {
    const file = { ...validFile(), parameters: { restartThreshold: 3 } };
    expect(checkScenario('x', file).scenario?.parameters.restartThreshold).toBe(3);
    expect(checkScenario('x', file, on2008).scenario?.parameters.restartThreshold).toBe(3);
    const withoutExplicitValue = checkScenario('x', validFile(), on2008);
    expect(withoutExplicitValue.scenario?.parameters.restartThreshold).toBe(1);
  });

  test('reports features that the new profile does not support', () => {
    const { problems } = checkScenario('x', largeFile(), { profile: 'windows-server-2003' });
    expect(problems.map(({ path }) => path.join('.'))).toEqual([
      'groups.1.resources.5.depends-on-any',
    ]);
  });

  test('does not modify the input data', () => {
    const file = validFile();
    checkScenario('x', file, { ...on2008, parameters: { mailboxes: 7 } });
    expect(file).toEqual(validFile());
  });
});

describe('overriding parameters', () => {
  test('applies the values and the settings derived from them', () => {
    const parameters = { databaseAffectsGroup: 1, regroupDuration: 4_321, messageSize: 40_960 };
    const { scenario } = checkScenario('x', validFile(), { parameters });
    expect(scenario?.parameters).toMatchObject(parameters);
    expect(scenario?.groups[1]?.resources[4]?.restartAction).toBe('fail-over');
  });

  test('keeps the other parameters that the file sets', () => {
    const file = withValue(validFile(), 'parameters', { mailboxes: 12, restartThreshold: 2 });
    const { scenario } = checkScenario('x', file, { parameters: { mailboxes: 13 } });
    expect(scenario?.parameters).toMatchObject({ mailboxes: 13, restartThreshold: 2 });
  });
});

describe('parameter conflicts', () => {
  const defaults = checkScenario('x', validFile()).scenario?.parameters;
  if (!defaults) throw new Error('the scenario file is invalid');

  test('a value that conflicts with a default is reported with a fix', () => {
    const values = { ...defaults, arbitrationOnlineDelay: 6_000 };
    expect(findParameterConflicts(values, ['arbitrationOnlineDelay'])).toEqual([
      {
        name: 'arbitrationOnlineDelay',
        pair: ['arbitrationOnlineDelay', 'arbitrationReserveDelay'],
        message:
          'arbitrationOnlineDelay (6s) must be at least arbitrationReserveDelay (7s), because a disk comes online only after it has been reserved; set arbitrationOnlineDelay to 7s or more',
      },
    ]);
  });

  test('the arbitration timeout cannot be shorter than the reservation delay', () => {
    const values = {
      ...defaults,
      arbitrationReserveDelay: 30_000,
      arbitrationOnlineDelay: 33_000,
    };
    const given = ['arbitrationReserveDelay', 'arbitrationOnlineDelay'] as const;
    expect(findParameterConflicts(values, given).map(({ name }) => name)).toEqual([
      'arbitrationReserveDelay',
    ]);
    expect(findParameterConflicts({ ...values, arbitrationTimeMax: 30_000 }, given)).toEqual([]);
  });

  test('each parameter is reported at most once', () => {
    const values = { ...defaults, missedHeartbeatsUntilContactLost: 7 };
    expect(findParameterConflicts(values, ['missedHeartbeatsUntilContactLost'])).toHaveLength(1);
    const withHigherThreshold = { ...values, missedHeartbeatsUntilNodeDown: 8 };
    const [conflict] = findParameterConflicts(withHigherThreshold, [
      'missedHeartbeatsUntilContactLost',
    ]);
    expect(conflict?.pair[0]).toBe('crossSubnetMissedHeartbeatsUntilNodeDown');
  });

  test.each(['windows-server-2003', 'windows-server-2008'] as const)(
    'the defaults of %s have no conflicts',
    (profile) => {
      const { scenario } = checkScenario('x', validFile(), { profile });
      expect(scenario && findParameterConflicts(scenario.parameters, [])).toEqual([]);
    },
  );
});
