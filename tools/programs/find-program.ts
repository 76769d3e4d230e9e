import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { basename, delimiter, join } from 'node:path';
import { installDebianPackages, isRootUserOnDebian } from './debian.ts';
import { PROGRAMS, type ExternalProgram } from './required-programs.ts';

type ProgramName = keyof typeof PROGRAMS;

/** A program's path, or a message that explains how to install it. */
export type ProgramLookup =
  | { readonly type: 'found'; readonly path: string }
  | { readonly type: 'none'; readonly reason: string };

/** Finds a program. If its environment variable is set, only that path is checked. */
export function findProgram(name: ProgramName): ProgramLookup {
  const program: ExternalProgram = PROGRAMS[name];
  const configuredPath = configuredPathOf(program);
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

let lastInstallation = Promise.resolve();

/**
 * Installs missing programs when running as root on Debian, and does nothing elsewhere. Concurrent
 * calls take turns, because apt-get fails if another instance is running.
 */
export function installPrograms(...names: readonly ProgramName[]): Promise<void> {
  lastInstallation = lastInstallation.then(() => installMissingPrograms(names));
  return lastInstallation;
}

async function installMissingPrograms(names: readonly ProgramName[]): Promise<void> {
  const missing = names.filter(needsInstalling);
  if (missing.length === 0 || !isRootUserOnDebian()) return;
  const reason = await installDebianPackages(
    missing.flatMap((name) => {
      const program: ExternalProgram = PROGRAMS[name];
      return [program.package, ...(program.companionPackages ?? [])];
    }),
  );
  if (reason !== undefined) console.log(reason);
}

/** True if a program is missing, or if its Debian package is faster than the installed version. */
export function needsInstalling(name: ProgramName): boolean {
  const program: ExternalProgram = PROGRAMS[name];
  if (configuredPathOf(program) !== undefined) return false;
  const lookup = findProgram(name);
  if (lookup.type === 'none') return true;
  return program.prefersPackage === true && basename(lookup.path, '.exe') !== program.package;
}

function configuredPathOf({ pathVariable }: ExternalProgram): string | undefined {
  return (pathVariable && process.env[pathVariable]) || undefined;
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
