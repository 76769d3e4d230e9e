import { constants, setPriority } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';

export const projectRoot: string = fileURLToPath(new URL('../../../', import.meta.url));

/** The tools' scripts in node_modules. They are started by path, so no shell is needed. */
const scripts = {
  astro: 'astro/bin/astro.mjs',
  knip: 'knip/bin/knip.js',
  oxfmt: 'oxfmt/bin/oxfmt',
  oxlint: 'oxlint/bin/oxlint',
  playwright: '@playwright/test/cli.js',
  stylelint: 'stylelint/bin/stylelint.mjs',
  tsc: 'typescript/bin/tsc',
  vitest: 'vitest/vitest.mjs',
} as const;

interface ToolOptions {
  readonly environment?: Readonly<Record<string, string>>;
  /** The working directory. Defaults to the project folder. */
  readonly folder?: string;
  /** Whether the program should use only CPU time that other programs leave idle. */
  readonly hasLowPriority?: boolean;
  /** Receives what a Node program passes to `process.send`. */
  readonly onMessage?: (message: unknown) => void;
}

/** A tool's exit code and its combined stdout and stderr. */
export interface ToolResult {
  readonly code: number;
  readonly output: string;
}

/** Runs an installed tool with the current Node and waits for it to exit. */
export function runTool(
  name: keyof typeof scripts,
  args: readonly string[],
  options: ToolOptions & { readonly nodeArguments?: readonly string[] } = {},
): Promise<ToolResult> {
  const script = join(projectRoot, 'node_modules', scripts[name]);
  return runProgram(process.execPath, [...(options.nodeArguments ?? []), script, ...args], options);
}

/** Like {@link runTool}, but runs any program. */
export async function runProgram(
  program: string,
  args: readonly string[],
  { environment, folder = projectRoot, hasLowPriority, onMessage }: ToolOptions = {},
): Promise<ToolResult> {
  const subprocess = execa(program, args, {
    cwd: folder,
    stdin: 'ignore',
    all: true,
    reject: false,
    ipc: onMessage !== undefined,
    // Captured output may be shown outside a terminal, so disable colour codes.
    env: { ASTRO_TELEMETRY_DISABLED: '1', NO_COLOR: '1', ...environment },
  });
  if (onMessage) subprocess.nodeChildProcess.on('message', onMessage);
  if (hasLowPriority && subprocess.pid !== undefined)
    setPriority(subprocess.pid, constants.priority.PRIORITY_LOW);
  const { exitCode, all, shortMessage } = await subprocess;
  return { code: exitCode ?? 1, output: exitCode === undefined ? `${all}\n${shortMessage}` : all };
}
