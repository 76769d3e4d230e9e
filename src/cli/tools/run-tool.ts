import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';

export const projectRoot: string = fileURLToPath(new URL('../../../', import.meta.url));

/** The tools' scripts in node_modules. They are started by path, so no shell is needed. */
const scripts = {
  astro: 'astro/bin/astro.mjs',
  playwright: '@playwright/test/cli.js',
  tsc: 'typescript/bin/tsc',
  vitest: 'vitest/vitest.mjs',
} as const;

interface ToolOptions {
  readonly environment?: Readonly<Record<string, string>>;
  /** The working directory. Defaults to the project folder. */
  readonly folder?: string;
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
  options: ToolOptions = {},
): Promise<ToolResult> {
  const script = join(projectRoot, 'node_modules', scripts[name]);
  return runProgram(process.execPath, [script, ...args], options);
}

/** Like {@link runTool}, but runs any program. */
export async function runProgram(
  program: string,
  args: readonly string[],
  { environment, folder = projectRoot }: ToolOptions = {},
): Promise<ToolResult> {
  const subprocess = execa(program, args, {
    cwd: folder,
    stdin: 'ignore',
    all: true,
    reject: false,
    // Captured output may be shown outside a terminal, so disable colour codes.
    env: { ASTRO_TELEMETRY_DISABLED: '1', NO_COLOR: '1', ...environment },
  });
  const { exitCode, all, shortMessage } = await subprocess;
  return { code: exitCode ?? 1, output: exitCode === undefined ? `${all}\n${shortMessage}` : all };
}
