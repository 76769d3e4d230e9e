import { dirname } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { findProgram } from '../../tools/programs/find-program.ts';
import { PROGRAMS } from '../../tools/programs/required-programs.ts';

afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

test.each([
  [0, { type: 'found', path: process.execPath }],
  [1, { type: 'none' }],
])('a command whose check exits with %i gives %j', (code, expected) => {
  // Node stands in for the program, because every system can run it.
  vi.stubEnv('PATH', dirname(process.execPath));
  vi.spyOn(PROGRAMS.nginx, 'commands', 'get').mockReturnValue(['node']);
  const check = ['--eval', `process.exit(${code})`];
  vi.spyOn(PROGRAMS.nginx, 'verifyArguments', 'get').mockReturnValue(check);
  expect(findProgram('nginx')).toMatchObject(expected);
});

test('findProgram does not search elsewhere if CHROMIUM_PATH names a missing file', () => {
  vi.stubEnv('CHROMIUM_PATH', '/no/such/browser');
  const reason = 'CHROMIUM_PATH is set to /no/such/browser, which does not exist.';
  expect(findProgram('chromium')).toEqual({ type: 'none', reason });
});
