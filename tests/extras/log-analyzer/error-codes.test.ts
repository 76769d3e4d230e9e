import { expect, test } from 'vitest';
import { analyze } from './support/analyze.ts';

// Windows error 1069 is ERROR_SERVICE_LOGON_FAILED.
test.each([
  'C:\\>net start clussvc\nSystem error 1069 has occurred.\n\nThe service did not start due to a logon failure.\n',
  'C:\\>sc start clussvc\n[SC] StartService FAILED 1069:\n\nThe service did not start due to a logon failure.',
  'Could not start the Cluster Service service on Local Computer.\n\nError 1069: The service did not start due to a logon failure.',
  '2026-09-14 04:05:11 System error 1069 has occurred.',
  'Systemfehler 1069 aufgetreten.',
  'error code 1069',
])('%j is a logon failure, not a failed resource', (text) => {
  expect(analyze(text)).toMatchObject({ eventIds: [], statedSlugs: ['service-logon'] });
});

test.each([
  'C:\\>net stop clussvc\nSystem error 1061 has occurred.',
  'C:\\>net stop clussvc\nMore help is available by typing NET HELPMSG 1062.',
  'SERVICE_NAME: clussvc\n  WIN32_EXIT_CODE    : 1077  (0x435)',
  'The cluster service failed with error 1070.',
  "The cluster service did not start. The error code was '1057'.",
])('%j has no event ID', (text) => {
  expect(analyze(text).eventIds).toEqual([]);
});

test.each([
  ['cluster error 1069', '1069'],
  ['2026-09-14 04:05:11 System Error 1069 FailoverClustering', '1069'],
  [
    "Error 1069: Cluster resource 'Disk E' in clustered service or application 'EXMBX' failed.",
    '1069',
  ],
  ['event 1135 and system error 1061', '1135'],
  ['The Cluster Service service terminated with service-specific error 1006 (0x3EE).', '7024'],
  ['status code 5925', '5925'],
  ['error code 35250', '35250'],
])('%j is looked up as %s', (text, id) => {
  expect(analyze(text).eventIds).toEqual([id]);
  expect(analyze(text).statedSlugs).not.toContain('service-logon');
});

test('the text below the error code is not reported as unread', () => {
  const text =
    'C:\\>net start clussvc\nSystem error 1069 has occurred.\n\nThe service did not start due to a logon failure.';
  expect(analyze(text).unread).toEqual([]);
});
