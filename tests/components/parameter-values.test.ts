import { expect, test } from 'vitest';
import {
  defaultsByVersion,
  formatParameterRange,
  formatParameterValue,
  summariseDefaults,
} from '#components/reference/parameter-values.ts';

test.each([
  ['heartbeatPeriod', 'Windows Server 2003: 1.2 s; 2008 and later: 1 s'],
  [
    'missedHeartbeatsUntilNodeDown',
    'Windows Server 2003: 6; 2008: 5; 2016: 10; 2019 and later: 20',
  ],
  ['groupFailoverThreshold', 'Windows Server 2003: 10; 2008 and later: number of nodes minus one'],
  ['reservationRenewalPeriod', '3 s'],
] as const)('the defaults of %s are summarised as “%s”', (name, summary) => {
  expect(summariseDefaults(name)).toBe(summary);
});

test('a default is not listed for a version on which the parameter has no effect', () => {
  expect(defaultsByVersion('witnessRetryPeriod').map(({ version }) => version)).toEqual([
    'Windows Server 2008',
    'Windows Server 2016',
  ]);
});

test('long durations are given in days, and special values by name', () => {
  expect(formatParameterRange('quarantineDuration')).toBe('1 s to about 49.7 days');
  expect(formatParameterRange('backupAge')).toBe('0 s to 365 days');
  expect(formatParameterValue('quietLogReading', 1)).toBe('1 (last write)');
});
