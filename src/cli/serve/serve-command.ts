import type { CommandResult } from '../command-result.ts';
import { readArguments, readIntegerOption, UsageError } from '../simulate/arguments.ts';
import { startStaticServer } from './static-server.ts';

const USAGE = `pull-the-plug [--port N] [--host ADDRESS]
    Serves the site, by default at 127.0.0.1:4321. If that port is in use, the next free port is used.
pull-the-plug simulate SCENARIO|FILE [options]
    Runs a simulation in the terminal. Use --help to see the options or --list to see the scenarios.`;

const OPTIONS = {
  port: { type: 'string', default: '4321' },
  host: { type: 'string', default: '127.0.0.1' },
  help: { type: 'boolean' },
} as const;

async function serve(args: readonly string[], folder: string): Promise<string> {
  const [command] = args;
  if (command !== undefined && !command.startsWith('-'))
    throw new UsageError(
      `there is no command "${command}"; use "simulate", or no command to serve the site`,
    );
  const { values, positionals } = readArguments(args, OPTIONS);
  if (values.help) return USAGE;
  if (positionals.length > 0)
    throw new UsageError(`unexpected argument "${positionals[0]}"; use --help to see the options`);
  // An empty host would listen on every address.
  if (values.host === '') throw new UsageError('--host: expected an address, such as 127.0.0.1');
  const port = readIntegerOption('--port', values.port, 1, 65_535);
  const url = await startStaticServer({ folder, host: values.host, port, attempts: 100 });
  return `Pull the Plug is running at ${url} (press Ctrl+C to stop).`;
}

/** Implements `npx pull-the-plug`. The server keeps running after the result is returned. */
export function runServeCommand(args: readonly string[], folder: string): Promise<CommandResult> {
  return serve(args, folder).then(
    (output) => ({ code: 0, output, errorOutput: '' }),
    (error: Error) => ({
      code: error instanceof UsageError ? 2 : 1,
      output: '',
      errorOutput: error.message,
    }),
  );
}
