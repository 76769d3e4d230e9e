#!/usr/bin/env node
// Entry point of npx pull-the-plug, which serves the site or runs a simulation in the terminal.
import { join } from 'node:path';
import { printCommandResult } from './command-result.ts';
import { runServeCommand } from './serve/serve-command.ts';
import { runSimulateCommand } from './simulate/simulate-command.ts';

const args = process.argv.slice(2);
printCommandResult(
  args[0] === 'simulate'
    ? runSimulateCommand(args.slice(1), {
        command: 'npx pull-the-plug simulate',
        folders: [process.cwd()],
      })
    : await runServeCommand(args, join(import.meta.dirname, '..', 'dist')),
);
