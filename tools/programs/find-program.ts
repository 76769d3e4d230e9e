import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { PROGRAMS, type ExternalProgram } from './required-programs.ts';

type ProgramName = keyof typeof PROGRAMS;

/** A program's path, or a message that explains how to install it. */
type ProgramLookup =
  | { readonly type: 'found'; readonly path: string }
  | { readonly type: 'none'; readonly reason: string };

/** Finds a program. If its environment variable is set, only that path is checked. */
export function findProgram(name: ProgramName): ProgramLookup {
  const program: ExternalProgram = PROGRAMS[name];
  const configuredPath = (program.pathVariable && process.env[program.pathVariable]) || undefined;
  if (configuredPath !== undefined && !existsSync(configuredPath))
    return {
      type: 'none',
      reason: `${program.pathVariable} is set to ${configuredPath}, which does not exist.`,
    };
  const path =
    configuredPath ?? candidatePathsOf(program).find((file) => isRunnable(file, program));
  if (path !== undefined) return { type: 'found', path };
  const fixes = [
    `Install it (Debian: apt-get install ${program.package})`,
    program.alternativeAdvice,
  ];
  const advice = fixes.filter((fix) => fix !== undefined).join(', ');
  const reason = `The tests need ${name}, but it was not found. ${advice}. Then run the tests again.`;
  return { type: 'none', reason };
}

/** Lists a program's possible paths, including sbin folders that are only on root's PATH. */
function candidatePathsOf({ commands, fallbackPaths = [] }: ExternalProgram): readonly string[] {
  const folders = [...(process.env['PATH'] ?? '').split(delimiter), '/usr/sbin', '/usr/local/sbin'];
  const extension = process.platform === 'win32' ? '.exe' : '';
  return [
    ...commands.flatMap((command) => folders.map((folder) => join(folder, command + extension))),
    ...fallbackPaths,
  ];
}

function isRunnable(file: string, { verifyArguments }: ExternalProgram): boolean {
  return (
    existsSync(file) &&
    (verifyArguments === undefined || spawnSync(file, verifyArguments).status === 0)
  );
}
