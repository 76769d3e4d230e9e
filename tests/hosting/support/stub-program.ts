import { spawnSync } from 'node:child_process';
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';

/**
 * Runs a command with one program replaced by a shell script, and returns its output.
 * @param program the name of the program to replace
 * @param scriptBody the body of the replacement script
 * @param variables the environment variables that the host would set
 */
export function runWithStubbedProgram(
  program: string,
  scriptBody: string,
  command: readonly string[],
  variables: Readonly<Record<string, string>> = {},
): string {
  const folder = mkdtempSync(join(tmpdir(), 'stand-in-'));
  writeFileSync(join(folder, program), `#!/bin/sh\n${scriptBody}\n`);
  chmodSync(join(folder, program), 0o755);
  const [shell = 'sh', ...args] = command;
  const { stdout, stderr, status } = spawnSync(shell, args, {
    encoding: 'utf8',
    env: { ...variables, PATH: `${folder}${delimiter}${process.env['PATH']}` },
  });
  rmSync(folder, { recursive: true });
  if (status !== 0) throw new Error(`${args.join(' ')}: ${stderr}`);
  return stdout;
}
